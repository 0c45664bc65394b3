package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.FailoverReport;
import io.pgbaton.cluster.domain.FailoverRequest;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.coordinator.domain.Branches;
import io.pgbaton.coordinator.domain.CandidateChoice;
import io.pgbaton.coordinator.domain.Mandate;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Revoked;
import io.pgbaton.coordinator.domain.Unsealed;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalBook;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One run of a recovery (docs/failover.md, "Recovery, step by step"; docs/decisions/0003).
 *
 * <ol start="0">
 *   <li>dry check, no side effect ({@link io.pgbaton.coordinator.domain.DryCheck}, by the caller);
 *   <li>own: journal {epoch e+1, token, REVOKING};
 *   <li>fence early, in parallel, never waited for;
 *   <li>revoke every standby by the handshake (I4, I11, I12);
 *   <li>drain, read the position;
 *   <li>choose (I3, I5); journal candidate, rule and fork;
 *   <li>arm: the slots, and the rule's names (I6);
 *   <li>promote, look until the timeline switch is seen;
 *   <li>repoint the others that were revoked in this epoch and are on the line (I13);
 *   <li>seal: marker, proven; topology.
 * </ol>
 *
 * <p>A successor goes on with that candidate in that epoch, or abandons it with a new epoch (I10).
 * A time-out never ends in "promote anyway" (I9).
 */
public final class Recovery {

    private final RecoveryContext context;
    private final JournalBook book;
    private final StepTimes times;

    /** One run, in the hands of the thread that calls it. */
    public Recovery(RecoveryContext context, JournalBook book) {
        this.context = context;
        this.book = book;
        this.times = new StepTimes(context.clock());
    }

    /**
     * Steps 1 to 9 of a new epoch.
     *
     * <p>Locked sessions to the standbys are opened while etcd takes the epoch: they change nothing
     * on a node, and the first change, its promise, is asked for once the epoch is ours.
     *
     * @param also changes elsewhere that the epoch begins with in one transaction, such as what the
     *     fleet counts
     */
    public Outcome begin(String oldPrimary, String reason, Change<?>... also) {
        Journal planned =
                book.succession()
                        .plan(Journal.Kind.FAILOVER, oldPrimary, reason, context.clock().instant());
        NodeAccess access = context.access(planned.promise());
        try (ParallelRevocation revocation = new ParallelRevocation()) {
            revocation.open(access, context.nodesWithout(oldPrimary));
            Journal journal = book.succession().begin(planned, List.of(also));
            times.ended("own", null);
            context.tellStarted(journal, false);
            return proceed(access, journal, revocation, true);
        }
    }

    /**
     * A failover that somebody ordered (docs/decisions/0041): in a new epoch; in the open one where
     * nobody was chosen there; in place of the open one else. The steps are the same.
     *
     * @param open the open journal; null: none
     */
    public Outcome ordered(FailoverRequest order, FailoverReport found, @Nullable Journal open) {
        Instant now = context.clock().instant();
        if (open != null && open.phase() == RecoveryPhase.REVOKING) {
            Journal journal = book.succession().order(open, order, found, now);
            context.tellAdvanced(journal, order.told());
            return proceed(journal, false);
        }
        Journal journal =
                open == null
                        ? book.succession().begin(order, found, now)
                        : book.succession()
                                .succeed(
                                        open.takenOverBy(book.token()),
                                        order,
                                        found,
                                        now,
                                        open.promotedHere(context.nodes()));
        times.ended("own", null);
        if (open != null) {
            context.tellAborted(open, "abandoned", order.told());
        }
        context.tellStarted(journal, false);
        // In place of an open epoch the old primary may be needed: it may have followed a
        // candidate.
        return proceed(journal, open == null);
    }

    /** Gives the open epoch up for a new one (I10), and recovers in that. */
    public Outcome abandon(Journal open, String why) {
        Instant now = context.clock().instant();
        Journal ours = book.takeOver(open);
        Journal given =
                open.kind() == Journal.Kind.SWITCHOVER
                        ? ours.with(new Journal.Step(Journal.GIVEN_UP, now, 0, why))
                        : ours;
        Journal journal = book.succession().succeed(given, now, open.promotedHere(context.nodes()));
        context.tellAborted(open, "abandoned", why);
        context.tellStarted(journal, false);
        return proceed(journal, false);
    }

    /** Goes on with an open journal, a predecessor's or our own. */
    public Outcome resume(Journal open) {
        boolean foreign = open.token() != book.token();
        Journal journal = book.takeOver(open);
        if (foreign) {
            context.tellStarted(journal, true);
        }
        return proceed(journal, false);
    }

    private Outcome proceed(Journal journal, boolean first) {
        try (ParallelRevocation revocation = new ParallelRevocation()) {
            return proceed(context.access(journal.promise()), journal, revocation, first);
        }
    }

    private Outcome proceed(
            NodeAccess access, Journal journal, ParallelRevocation revocation, boolean first) {
        try (EarlyFence fence = EarlyFence.start(access, journal, first)) {
            return switch (journal.phase()) {
                case REVOKING -> revokeAndChoose(access, journal, revocation, fence);
                case PROMOTING, SEALING ->
                        new Continuation(context, book, times, access).of(journal, revocation);
                case READOPTING -> new Readoption(context, book, times, access).resume(journal);
                case PREPARING ->
                        throw new IllegalStateException(
                                "epoch " + journal.epoch() + " is a switchover's");
                case DONE, ABANDONED ->
                        throw new IllegalStateException("epoch " + journal.epoch() + " is over");
            };
        }
    }

    private Outcome revokeAndChoose(
            NodeAccess access, Journal journal, ParallelRevocation revocation, EarlyFence fence) {
        List<DurabilityRule> all = Quorum.rules(topology(), book.epochs());
        Mandate mandate = mandate(journal);
        if (all.stream().anyMatch(rule -> rule.voters().contains(journal.oldPrimary()))) {
            // It may have become a standby of the candidate whose rule that is (H5).
            revocation.openAfter(fence::awaitLooked, access, journal.oldPrimary());
        }
        revocation.gather(
                access,
                context.nodesWithout(journal.oldPrimary()),
                nodes -> enough(mandate, all, nodes));
        times.ended("revoke", "revoked " + revocation.revoked().keySet());
        List<Revoked> revoked = revocation.revoked().values().stream().map(Standby::facts).toList();
        List<DurabilityRule> rules =
                mandate.proves() ? new Unsealed(topology(), book.epochs()).rules(revoked) : all;
        CandidateChoice.Outcome choice =
                CandidateChoice.choose(
                        context.spec(),
                        journal.epoch(),
                        journal.oldPrimary(),
                        rules,
                        topology().rule().n(),
                        revoked,
                        mandate,
                        mandate.proves()
                                ? new Branches(context.spec(), topology(), book.epochs())::of
                                : Branches.Check.NONE);
        return switch (choice) {
            case CandidateChoice.Outcome.Chosen(Journal.Candidate candidate) ->
                    new Continuation(context, book, times, access)
                            .fresh(
                                    journal.choosing(candidate, restoreCommands(revoked)),
                                    revocation);
            case CandidateChoice.Outcome.Refused(Veto veto, Map<String, String> nodes) -> {
                Map<String, String> reasons = new TreeMap<>(nodes);
                reasons.putAll(revocation.against());
                revocation.close();
                fence.withdraw();
                yield new Readoption(context, book, times, access)
                        .instead(journal, veto, reasons, revoked);
            }
        };
    }

    /** Where somebody stands for missing voters, everybody is waited for: one may have more. */
    private static boolean enough(
            Mandate mandate, List<DurabilityRule> rules, Set<String> revoked) {
        return mandate.proves()
                && (mandate.to() == null || revoked.contains(mandate.to()))
                && Quorum.enough(rules, revoked);
    }

    private Mandate mandate(Journal journal) {
        return book.requests()
                .failover()
                .filter(order -> order.orders(journal.epoch()))
                .map(Mandate::of)
                .orElse(
                        journal.kind() == Journal.Kind.SWITCHOVER
                                        || context.spec().isFar(journal.oldPrimary())
                                ? Mandate.PLANNED
                                : Mandate.AUTOMATIC);
    }

    static Map<String, String> restoreCommands(List<Revoked> revoked) {
        Map<String, String> commands = new TreeMap<>();
        for (Revoked r : revoked) {
            if (r.restoreCommand() != null) {
                commands.put(r.node(), r.restoreCommand());
            }
        }
        return commands;
    }

    private Topology topology() {
        return book.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }
}

package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.coordinator.domain.AbandonedEpochs;
import io.pgbaton.coordinator.domain.Branches;
import io.pgbaton.coordinator.domain.CandidateChoice;
import io.pgbaton.coordinator.domain.FailoverDelay;
import io.pgbaton.coordinator.domain.Mandate;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Revoked;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One run of a recovery (docs/design/failover.md, "Recovery, step by step";
 * docs/design/decisions/0003).
 *
 * <ol start="0">
 *   <li>Dry check, without side effects ({@link io.pgbaton.coordinator.domain.DryCheck}, run by the
 *       caller).
 *   <li>Own the epoch: write the journal {epoch e+1, token, REVOKING}.
 *   <li>Fence the old primary early, in parallel and without waiting for the result.
 *   <li>Revoke every standby by the handshake (I4, I11, I12).
 *   <li>Drain: let each standby replay its WAL, and read its position.
 *   <li>Choose the candidate (I3, I5), and journal it with the quorum rule and the fork.
 *   <li>Arm the candidate: create the slots, and set {@code synchronous_standby_names} (I6).
 *   <li>Promote the candidate, and poll until the timeline switch is visible.
 *   <li>Repoint the other standbys that were revoked in this epoch and have not diverged (I13).
 *   <li>Seal: write the marker, verify that it is acknowledged, and write the topology.
 * </ol>
 *
 * <p>A successor of the decider continues with the same candidate in the same epoch, or abandons
 * both for a new epoch (I10). A timeout never results in a promotion without proof (I9).
 */
public final class Recovery {

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final StepTimes times;
    private final boolean waitsForPrimary;

    /** Creates one run of a recovery, which executes on the calling thread. */
    public Recovery(RecoveryContext context, JournalStore journalStore) {
        this(context, journalStore, false);
    }

    /**
     * Creates one run of a recovery that may wait for the old primary.
     *
     * @param waitsForPrimary whether an automatic failover refuses to promote a standby whose
     *     commits no other could acknowledge
     */
    public Recovery(RecoveryContext context, JournalStore journalStore, boolean waitsForPrimary) {
        this.waitsForPrimary = waitsForPrimary;
        this.context = context;
        this.journalStore = journalStore;
        this.times = new StepTimes(context.clock());
    }

    /**
     * Runs steps 1 to 9 of a failover in a new epoch.
     *
     * <p>The locked sessions to the standbys are opened while the journal is being written to etcd.
     * Opening them changes nothing on a node. The first change, raising the promise, waits until
     * this decider owns the epoch.
     *
     * @param also further etcd changes for the transaction that begins the epoch, such as the
     *     fleet's count of failovers
     */
    public Outcome begin(String oldPrimary, String reason, Change<?>... also) {
        Journal planned =
                journalStore
                        .succession()
                        .plan(Journal.Kind.FAILOVER, oldPrimary, reason, context.clock().instant());
        NodeAccess access = context.access(planned.promise());
        try (ParallelRevocation revocation = new ParallelRevocation()) {
            revocation.open(access, context.nodesWithout(oldPrimary));
            Journal journal = journalStore.succession().begin(planned, List.of(also));
            times.recordStepEnd("own", null);
            context.publishStarted(journal, false);
            return proceed(access, journal, revocation, true);
        }
    }

    /**
     * Runs a forced failover that an operator requested (docs/design/decisions/0041), with the same
     * steps as an automatic one. Continues the open epoch if it is still in REVOKING. Otherwise
     * begins a new epoch, which replaces the open one if there is one.
     *
     * @param open the open journal, or null if there is none
     */
    public Outcome forcedFailover(
            ForcedFailoverRequest request, FailoverReport found, @Nullable Journal open) {
        Instant now = context.clock().instant();
        if (open != null && open.phase() == RecoveryPhase.REVOKING) {
            Journal journal = journalStore.succession().continueAsForced(open, request, found, now);
            context.publishAdvanced(journal, request.describe());
            return proceed(journal, false);
        }
        Journal journal =
                open == null
                        ? journalStore.succession().begin(request, found, now)
                        : journalStore
                                .succession()
                                .abandonAndBegin(
                                        open.takenOverBy(journalStore.token()),
                                        request,
                                        found,
                                        now,
                                        open.nodesThatMayHavePromotion(context.nodes()));
        times.recordStepEnd("own", null);
        if (open != null) {
            context.publishAborted(open, "abandoned", request.describe());
        }
        context.publishStarted(journal, false);
        // Do not run fence.command when an open epoch is replaced: the old primary may have
        // become a standby of its candidate, and may be needed.
        return proceed(journal, open == null);
    }

    /** Abandons the open epoch, and runs a recovery in a new one (I10). */
    public Outcome abandon(Journal open, String why) {
        Instant now = context.clock().instant();
        Journal ours = journalStore.takeOver(open);
        Journal given =
                open.kind() == Journal.Kind.SWITCHOVER
                        ? ours.withStep(new Journal.Step(Journal.GIVEN_UP, now, 0, why))
                        : ours;
        Journal journal =
                journalStore
                        .succession()
                        .abandonAndBegin(
                                given, now, open.nodesThatMayHavePromotion(context.nodes()));
        context.publishAborted(open, "abandoned", why);
        context.publishStarted(journal, false);
        return proceed(journal, false);
    }

    /** Continues an open journal, which this decider or a predecessor began. */
    public Outcome resume(Journal open) {
        boolean foreign = open.token() != journalStore.token();
        Journal journal = journalStore.takeOver(open);
        if (foreign) {
            context.publishStarted(journal, true);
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
        try (EarlyFence fence = EarlyFence.start(access, journal, first, context.programs())) {
            return switch (journal.phase()) {
                case REVOKING -> revokeAndChoose(access, journal, revocation, fence);
                case PROMOTING, SEALING ->
                        new PromoteAndSeal(context, journalStore, times, access)
                                .resume(journal, revocation);
                case READOPTING ->
                        new Readoption(context, journalStore, times, access).resume(journal);
                case PREPARING ->
                        throw new IllegalStateException(
                                "epoch " + journal.epoch() + " belongs to a switchover");
                case DONE, ABANDONED ->
                        throw new IllegalStateException(
                                "epoch " + journal.epoch() + " has already ended");
            };
        }
    }

    private Outcome revokeAndChoose(
            NodeAccess access, Journal journal, ParallelRevocation revocation, EarlyFence fence) {
        List<QuorumRule> all = Quorum.rules(topology(), journalStore.epochs());
        Mandate mandate = mandate(journal);
        // Once a candidate is on record, the old primary can no longer simply return.
        boolean needsVoter =
                waitsForPrimary
                        && mandate.equals(Mandate.AUTOMATIC)
                        && Quorum.unsealed(topology(), journalStore.epochs()).isEmpty();
        Predicate<Set<String>> hasVoter =
                nodes ->
                        !needsVoter
                                || FailoverDelay.restoresWrites(context.spec(), topology(), nodes);
        if (all.stream().anyMatch(rule -> rule.voters().contains(journal.oldPrimary()))) {
            // Revoke the old primary too: it may have become a standby of the candidate whose
            // rule lists it (H5).
            revocation.openAfter(fence::awaitSqlFenceFinished, access, journal.oldPrimary());
        }
        revocation.revokeAll(
                access,
                context.nodesWithout(journal.oldPrimary()),
                hasVoter.and(nodes -> hasEnoughRevoked(mandate, all, nodes)));
        times.recordStepEnd("revoke", "revoked " + revocation.revoked().keySet());
        List<Revoked> revoked = revocation.revoked().values().stream().map(Standby::facts).toList();
        List<QuorumRule> rules =
                mandate.waivesNoVoters()
                        ? new AbandonedEpochs(topology(), journalStore.epochs()).rules(revoked)
                        : all;
        CandidateChoice.Outcome choice =
                CandidateChoice.choose(
                        context.spec(),
                        journal.epoch(),
                        journal.oldPrimary(),
                        rules,
                        topology().rule().n(),
                        revoked,
                        mandate,
                        mandate.waivesNoVoters()
                                ? new Branches(context.spec(), topology(), journalStore.epochs())
                                        ::of
                                : Branches.Check.NONE,
                        topology().nodesNotReady());
        if (choice instanceof CandidateChoice.Outcome.Chosen
                && !hasVoter.test(revocation.revoked().keySet())) {
            choice = new CandidateChoice.Outcome.Refused(Veto.WAITING_FOR_PRIMARY, Map.of());
        }
        return switch (choice) {
            case CandidateChoice.Outcome.Chosen(Journal.Candidate candidate) ->
                    new PromoteAndSeal(context, journalStore, times, access)
                            .runAfterChoice(
                                    journal.withCandidate(candidate, restoreCommands(revoked)),
                                    revocation);
            case CandidateChoice.Outcome.Refused(Veto veto, Map<String, String> nodes) -> {
                Map<String, String> reasons = new TreeMap<>(nodes);
                reasons.putAll(revocation.failureReasons());
                revocation.close();
                fence.cancel();
                yield new Readoption(context, journalStore, times, access)
                        .tryInsteadOfPromotion(journal, veto, reasons, revoked);
            }
        };
    }

    /**
     * Returns whether the revoked standbys suffice to stop waiting for the others. If an operator
     * has waived missing voters, all standbys are waited for, because any of them may have more
     * WAL.
     */
    private static boolean hasEnoughRevoked(
            Mandate mandate, List<QuorumRule> rules, Set<String> revoked) {
        return mandate.waivesNoVoters()
                && (mandate.to() == null || revoked.contains(mandate.to()))
                && Quorum.hasEnoughRevoked(rules, revoked);
    }

    private Mandate mandate(Journal journal) {
        return journalStore
                .requests()
                .failover()
                .filter(request -> request.runsIn(journal.epoch()))
                .map(Mandate::of)
                .orElse(
                        journal.kind() == Journal.Kind.SWITCHOVER
                                        || context.spec().isRemote(journal.oldPrimary())
                                ? Mandate.PLANNED
                                : Mandate.AUTOMATIC);
    }

    public static Map<String, String> restoreCommands(List<Revoked> revoked) {
        Map<String, String> commands = new TreeMap<>();
        for (Revoked r : revoked) {
            if (r.restoreCommand() != null) {
                commands.put(r.node(), r.restoreCommand());
            }
        }
        return commands;
    }

    private Topology topology() {
        return journalStore.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }
}

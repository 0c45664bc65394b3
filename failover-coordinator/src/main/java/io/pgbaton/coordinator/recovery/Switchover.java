package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.SwitchoverReport;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.PromiseForbids;
import io.pgbaton.coordinator.domain.CandidateChoice;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Revoked;
import io.pgbaton.coordinator.domain.SwitchoverChoice;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalBook;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A planned switchover (docs/failover.md, "Switchover"; docs/decisions/0023, 0025).
 *
 * <ol>
 *   <li>calm: the transactions that run now end, while all goes on;
 *   <li>own: journal {epoch e+1, SWITCHOVER, PREPARING}, in one transaction with the request;
 *   <li>all that is to be taken from the nodes is written into their files, and not loaded;
 *   <li>journal REVOKING: the pools pause; each says so once no transaction runs in it;
 *       transactions of clients that are connected directly end;
 *   <li>the old primary is brought to a standstill ({@link Standstill}) [V8], and the candidate has
 *       flushed all that it has;
 *   <li>revoke every standby, drain, read the positions, as in a recovery;
 *   <li>the candidate, or nobody ({@link SwitchoverChoice}) [H6]; journal PROMOTING: the point of
 *       no return;
 *   <li>arm, promote, repoint, seal, as in a recovery; the pools follow the sealed topology.
 * </ol>
 *
 * <p>What cannot be calm in time does not begin. From the pause to PROMOTING there is one deadline
 * more. What fails before PROMOTING is rolled back by re-adoption. A successor that finds PREPARING
 * or REVOKING does the same; from PROMOTING on it goes on (I10). Where the old primary is gone,
 * what was begun goes on as a recovery: a fenced primary is never left alone (I14).
 */
public final class Switchover {

    private static final String LOST = "its decider was lost in the middle of it";

    private final RecoveryContext context;
    private final JournalBook book;
    private final PoolPauses pauses;
    private final StepTimes times;

    /** One run, in the hands of the thread that calls it. */
    public Switchover(RecoveryContext context, JournalBook book, PoolPauses pauses) {
        this.context = context;
        this.book = book;
        this.pauses = pauses;
        this.times = new StepTimes(context.clock());
    }

    /**
     * All of it.
     *
     * @param preflight without objections
     * @throws GivenUp why it cannot begin: nothing was touched, and nobody had to wait
     */
    public Outcome begin(SwitchoverRequest request, SwitchoverReport preflight) throws GivenUp {
        return begin(request, preflight, Drain.usual(context));
    }

    /** The same, with another treatment of running transactions. */
    public Outcome begin(SwitchoverRequest request, SwitchoverReport preflight, Drain drain)
            throws GivenUp {
        String to = Objects.requireNonNull(preflight.to(), "a candidate");
        Journal planned =
                book.succession()
                        .plan(
                                Journal.Kind.SWITCHOVER,
                                preflight.from(),
                                "to " + to + ", asked for by " + request.author(),
                                context.clock().instant());
        NodeAccess access = context.access(planned.promise());
        try (PoolPauses.Look look = pauses.look();
                Standstill standstill = new Standstill(access, planned.oldPrimary());
                ParallelRevocation revocation = new ParallelRevocation()) {
            revocation.open(access, context.nodesWithout(planned.oldPrimary()));
            awaitCalm(standstill, drain);
            Journal preparing = book.succession().begin(planned, request, preflight);
            times.ended("own", null);
            context.tellStarted(preparing, false);
            try {
                drain.beforePause(standstill);
                standstill.prepare();
            } catch (NodeException | PromiseForbids e) {
                return takeBack(preparing, e, standstill, revocation);
            }
            revocation.prepare();
            revocation.awaitPrepared(context.timing().settle());
            times.ended("prepare", null);
            Journal revoking = book.write(times.into(preparing).in(RecoveryPhase.REVOKING));
            times.ended("revoking-journaled", null);
            return handOver(access, revoking, to, look, drain, standstill, revocation);
        }
    }

    /** A long transaction is found out before anybody has to wait for it. */
    private void awaitCalm(Standstill standstill, Drain drain) throws GivenUp {
        try {
            drain.calm(standstill);
        } catch (NodeException | PromiseForbids e) {
            throw new GivenUp(String.valueOf(e.getMessage()));
        }
        times.ended("calm", null);
    }

    /** Goes on with a switchover's open journal, a predecessor's or our own. */
    public Outcome resume(Journal open) {
        boolean foreign = open.token() != book.token();
        Journal journal = book.takeOver(open);
        if (foreign) {
            context.tellStarted(journal, true);
        }
        if (context.spec().isFar(journal.oldPrimary())) {
            // The writes come from the other site: there is nobody here to give them back to.
            return new Recovery(context, book).resume(journal);
        }
        return switch (journal.phase()) {
            case PREPARING, REVOKING -> {
                Outcome back = rollBack(journal, journal.givenUpFor().orElse(LOST));
                // Once the role is on its way back, its phase says how to go on, not this one.
                Optional<Journal> untouched =
                        book.open()
                                .filter(now -> now.phase() == RecoveryPhase.REVOKING)
                                .filter(this::mayGoOnWithoutOldPrimary);
                yield back instanceof Outcome.Open && untouched.isPresent()
                        ? new Recovery(context, book).resume(untouched.get())
                        : back;
            }
            default -> new Recovery(context, book).resume(journal);
        };
    }

    /**
     * Whether it may go on without the old primary: not where that acknowledges alone, as it may
     * serve on, unseen, with what nobody else has. A person may order it.
     */
    private boolean mayGoOnWithoutOldPrimary(Journal open) {
        return open.ordered() || topology().rules().stream().allMatch(DurabilityRule::synchronous);
    }

    private Outcome handOver(
            NodeAccess access,
            Journal journal,
            String to,
            PoolPauses.Look look,
            Drain drain,
            Standstill standstill,
            ParallelRevocation revocation) {
        Journal chosen;
        try {
            Deadline deadline = drain.whilePaused(standstill, look, journal.epoch());
            times.ended("pause", null);
            Lsn flushed =
                    standstill.reach(topology().epoch(), to, held(revocation, false), deadline);
            times.ended("standstill", "at " + flushed);
            chosen = choose(journal, to, flushed, revocation, deadline);
            // Until now a rollback might have needed their acknowledgement.
            standstill.endStreams(held(revocation, true), deadline);
        } catch (GivenUp | NodeException | PromiseForbids e) {
            return takeBack(journal, e, standstill, revocation);
        }
        return new Continuation(context, book, times, access).fresh(chosen, revocation);
    }

    /**
     * The paused or delayed standbys that were not revoked, either the promotable or the others.
     */
    private Set<String> held(ParallelRevocation revocation, boolean promotable) {
        return revocation.pausedOrDelayed().stream()
                .filter(node -> !revocation.revoked().containsKey(node))
                .filter(node -> context.spec().nodeOrThrow(node).promotable() == promotable)
                .collect(Collectors.toSet());
    }

    private Outcome takeBack(
            Journal journal, Exception why, Standstill standstill, ParallelRevocation revocation) {
        standstill.close();
        revocation.close();
        return rollBack(journal, String.valueOf(why.getMessage()));
    }

    private Journal choose(
            Journal journal,
            String to,
            Lsn flushed,
            ParallelRevocation revocation,
            Deadline deadline)
            throws GivenUp {
        List<DurabilityRule> rules = Quorum.rules(topology(), book.epochs());
        revocation.gather(
                context.timing().settle(),
                nodes -> nodes.contains(to) && Quorum.enough(rules, nodes));
        times.ended("revoke", "revoked " + revocation.revoked().keySet());
        List<Revoked> revoked = revocation.revoked().values().stream().map(Standby::facts).toList();
        CandidateChoice.Outcome outcome =
                SwitchoverChoice.choose(
                        context.spec(),
                        journal.epoch(),
                        to,
                        flushed,
                        rules,
                        topology().rule().n(),
                        revoked);
        return switch (outcome) {
            case CandidateChoice.Outcome.Refused(Veto veto, Map<String, String> nodes) -> {
                Map<String, String> reasons = new TreeMap<>(nodes);
                reasons.putAll(revocation.against());
                throw new GivenUp(veto.text() + ": " + reasons);
            }
            case CandidateChoice.Outcome.Chosen(Journal.Candidate candidate) -> {
                if (deadline.passed()) {
                    throw new GivenUp("the standbys took too long to be revoked");
                }
                yield journal.choosing(candidate, Recovery.restoreCommands(revoked));
            }
        };
    }

    /**
     * The old primary takes the writes back, in the journal's epoch. Why stands in the journal
     * first: whoever ends this can tell.
     */
    private Outcome rollBack(Journal journal, String why) {
        requireStill(journal);
        Journal told = journal;
        if (journal.givenUpFor().isEmpty()) {
            times.ended(Journal.GIVEN_UP, why);
            told = times.into(journal);
        }
        if (told.phase() == RecoveryPhase.PREPARING) {
            told = told.in(RecoveryPhase.REVOKING);
        }
        if (!told.equals(journal)) {
            book.write(told);
        }
        Outcome outcome =
                new Readoption(context, book, times, context.access(journal.promise()))
                        .instead(told, Veto.SWITCHOVER_GIVEN_UP, Map.of(), List.of());
        return outcome instanceof Outcome.Sealed ? new Outcome.GivenUp(why) : outcome;
    }

    /** Past the point of no return nothing is taken back, whatever went wrong. */
    private void requireStill(Journal journal) {
        RecoveryPhase stands = book.open().map(Journal::phase).orElse(RecoveryPhase.DONE);
        if (stands != journal.phase()) {
            throw new IllegalStateException(
                    "epoch " + journal.epoch() + " is " + stands + ", not " + journal.phase());
        }
    }

    private Topology topology() {
        return book.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }
}

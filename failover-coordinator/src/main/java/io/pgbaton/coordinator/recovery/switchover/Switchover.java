package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.CandidateChoice;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Revoked;
import io.pgbaton.coordinator.domain.SwitchoverChoice;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.ParallelRevocation;
import io.pgbaton.coordinator.recovery.PromoteAndSeal;
import io.pgbaton.coordinator.recovery.Readoption;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Standby;
import io.pgbaton.coordinator.recovery.StepTimes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One run of a planned switchover (docs/design/failover.md, "Switchover";
 * docs/design/decisions/0023, 0025).
 *
 * <ol>
 *   <li>Calm: wait for the running transactions to end, while clients keep working.
 *   <li>Own the epoch: write the journal {epoch e+1, SWITCHOVER, PREPARING} in one transaction with
 *       the request.
 *   <li>Write the settings that fence the primary and revoke the standbys, without reloading.
 *   <li>Journal REVOKING, which pauses the pools. Each pool reports when no transaction runs in it.
 *       Wait for the transactions of directly connected clients to end.
 *   <li>Stop all writes on the old primary ({@link WriteHalt}) [V8], and wait until the candidate
 *       has flushed all of its WAL.
 *   <li>Revoke and drain every standby, and read their positions, as in a recovery.
 *   <li>Choose the requested candidate or none ({@link SwitchoverChoice}) [H6]. Journal PROMOTING,
 *       which is the point of no return.
 *   <li>Arm, promote, repoint and seal, as in a recovery. The pools are rerouted by the sealed
 *       topology.
 * </ol>
 *
 * <p>If the transactions of step 1 do not end in time, the switchover does not begin. Further
 * deadlines apply to the pause, and from then until PROMOTING. A failure before PROMOTING is rolled
 * back by re-adopting the old primary. A successor of the decider likewise rolls back from
 * PREPARING or REVOKING, and continues from PROMOTING on (I10). If the old primary is lost, the
 * switchover continues as a recovery, so that the cluster is never left with a fenced primary
 * (I14).
 */
public final class Switchover {

    private static final String LOST =
            "the active coordinator failed or lost its lease during the switchover";

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final PoolPauses pauses;
    private final StepTimes times;

    /** Creates one run of a switchover, which executes on the calling thread. */
    public Switchover(RecoveryContext context, JournalStore journalStore, PoolPauses pauses) {
        this.context = context;
        this.journalStore = journalStore;
        this.pauses = pauses;
        this.times = new StepTimes(context.clock());
    }

    /**
     * Runs the whole switchover.
     *
     * @param preflight a pre-flight report in which all checks passed
     * @throws SwitchoverAborted if the switchover cannot begin; nothing was changed, and no client
     *     was paused
     */
    public Outcome begin(
            SwitchoverRequest request, SwitchoverReport preflight, TransactionDrain drain)
            throws SwitchoverAborted {
        String to = Objects.requireNonNull(preflight.to(), "a candidate");
        Journal planned =
                journalStore
                        .succession()
                        .plan(
                                Journal.Kind.SWITCHOVER,
                                preflight.from(),
                                "to " + to + ", requested by " + request.author(),
                                context.clock().instant());
        NodeAccess access = context.access(planned.promise());
        try (PoolPauses.PauseWatch pauseWatch = pauses.startWatching();
                WriteHalt writeHalt = new WriteHalt(access, planned.oldPrimary());
                ParallelRevocation revocation = new ParallelRevocation()) {
            revocation.open(access, context.nodesWithout(planned.oldPrimary()));
            awaitTransactions(writeHalt, drain);
            Journal preparing = journalStore.succession().begin(planned, request, preflight);
            times.recordStepEnd("own", null);
            context.publishStarted(preparing, false);
            try {
                drain.beforePause(writeHalt);
                writeHalt.prepare();
            } catch (NodeException | HigherPromiseException e) {
                return takeBack(preparing, e, writeHalt, revocation);
            }
            revocation.prepare();
            revocation.awaitPrepared(context.timing().settle());
            times.recordStepEnd("prepare", null);
            Journal revoking =
                    journalStore.write(times.addTo(preparing).withPhase(RecoveryPhase.REVOKING));
            times.recordStepEnd("revoking-journaled", null);
            return handOver(access, revoking, to, pauseWatch, drain, writeHalt, revocation);
        }
    }

    /**
     * Waits for the running transactions, so that a long one is detected before any client is
     * paused.
     */
    private void awaitTransactions(WriteHalt writeHalt, TransactionDrain drain)
            throws SwitchoverAborted {
        try {
            drain.awaitTransactions(writeHalt);
        } catch (NodeException e) {
            throw new SwitchoverAborted(e);
        } catch (HigherPromiseException e) {
            throw new SwitchoverAborted(String.valueOf(e.getMessage()));
        }
        times.recordStepEnd("calm", null);
    }

    /** Continues the open journal of a switchover, which this decider or a predecessor began. */
    public Outcome resume(Journal open) {
        boolean foreign = open.token() != journalStore.token();
        Journal journal = journalStore.takeOver(open);
        if (foreign) {
            context.publishStarted(journal, true);
        }
        if (context.spec().isRemote(journal.oldPrimary())) {
            // The old primary is at the other site, so this site cannot roll back to it.
            return new Recovery(context, journalStore).resume(journal);
        }
        return switch (journal.phase()) {
            case PREPARING, REVOKING -> {
                Outcome back = rollBack(journal, journal.abortReason().orElse(LOST));
                // Continue as a recovery only if the journal is still in REVOKING. Once the
                // re-adoption has begun, its phase determines how to continue.
                Optional<Journal> untouched =
                        journalStore
                                .openJournal()
                                .filter(now -> now.phase() == RecoveryPhase.REVOKING)
                                .filter(this::canContinueWithoutOldPrimary);
                yield back instanceof Outcome.Open && untouched.isPresent()
                        ? new Recovery(context, journalStore).resume(untouched.get())
                        : back;
            }
            default -> new Recovery(context, journalStore).resume(journal);
        };
    }

    /**
     * Returns whether the switchover may continue as a recovery without the old primary. With n = 0
     * that requires an operator's forced failover, because an unreachable old primary may still be
     * acknowledging commits that no other node has.
     */
    private boolean canContinueWithoutOldPrimary(Journal open) {
        return open.forced() || topology().rules().stream().allMatch(QuorumRule::synchronous);
    }

    private Outcome handOver(
            NodeAccess access,
            Journal journal,
            String to,
            PoolPauses.PauseWatch pauseWatch,
            TransactionDrain drain,
            WriteHalt writeHalt,
            ParallelRevocation revocation) {
        Journal chosen;
        try {
            Deadline deadline = drain.whilePaused(writeHalt, pauseWatch, journal.epoch());
            times.recordStepEnd("pause", null);
            Lsn flushed =
                    writeHalt.haltAndAwaitCandidate(
                            topology().epoch(), to, heldStandbys(revocation, false), deadline);
            times.recordStepEnd("standstill", "at " + flushed);
            chosen = choose(journal, to, flushed, revocation, deadline);
            // Promotable held standbys are disconnected only now, because until here a rollback
            // might have needed their acknowledgements.
            writeHalt.terminateWalsenders(heldStandbys(revocation, true), deadline);
        } catch (SwitchoverAborted | NodeException | HigherPromiseException e) {
            return takeBack(journal, e, writeHalt, revocation);
        }
        return new PromoteAndSeal(context, journalStore, times, access)
                .runAfterChoice(chosen, revocation);
    }

    /**
     * Returns the paused or delayed standbys that were not revoked: either the promotable ones or
     * the others.
     */
    private Set<String> heldStandbys(ParallelRevocation revocation, boolean promotable) {
        return revocation.pausedOrDelayed().stream()
                .filter(node -> !revocation.revoked().containsKey(node))
                .filter(node -> context.spec().nodeOrThrow(node).promotable() == promotable)
                .collect(Collectors.toSet());
    }

    private Outcome takeBack(
            Journal journal, Exception why, WriteHalt writeHalt, ParallelRevocation revocation) {
        writeHalt.close();
        revocation.close();
        return rollBack(journal, String.valueOf(why.getMessage()));
    }

    private Journal choose(
            Journal journal,
            String to,
            Lsn flushed,
            ParallelRevocation revocation,
            Deadline deadline)
            throws SwitchoverAborted {
        List<QuorumRule> rules = Quorum.rules(topology(), journalStore.epochs());
        revocation.revokeAll(
                context.timing().settle(),
                nodes -> nodes.contains(to) && Quorum.hasEnoughRevoked(rules, nodes));
        times.recordStepEnd("revoke", "revoked " + revocation.revoked().keySet());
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
                reasons.putAll(revocation.failureReasons());
                throw new SwitchoverAborted(veto.text() + ": " + reasons);
            }
            case CandidateChoice.Outcome.Chosen(Journal.Candidate candidate) -> {
                if (deadline.passed()) {
                    throw new SwitchoverAborted("the standbys took too long to be revoked");
                }
                yield journal.withCandidate(candidate, Recovery.restoreCommands(revoked));
            }
        };
    }

    /**
     * Rolls the switchover back by re-adopting the old primary in the journal's epoch. The reason
     * is journaled first, so that whichever decider completes the rollback can report it.
     */
    private Outcome rollBack(Journal journal, String why) {
        requireSamePhase(journal);
        Journal reported = journal;
        if (journal.abortReason().isEmpty()) {
            times.recordStepEnd(Journal.GIVEN_UP, why);
            reported = times.addTo(journal);
        }
        if (reported.phase() == RecoveryPhase.PREPARING) {
            reported = reported.withPhase(RecoveryPhase.REVOKING);
        }
        if (!reported.equals(journal)) {
            journalStore.write(reported);
        }
        Outcome outcome =
                new Readoption(context, journalStore, times, context.access(journal.promise()))
                        .tryInsteadOfPromotion(
                                reported, Veto.SWITCHOVER_GIVEN_UP, Map.of(), List.of());
        return outcome instanceof Outcome.Sealed ? new Outcome.RolledBack(why) : outcome;
    }

    /**
     * Throws if the journal has moved to another phase. This prevents a rollback after the point of
     * no return, whatever has failed.
     */
    private void requireSamePhase(Journal journal) {
        RecoveryPhase stands =
                journalStore.openJournal().map(Journal::phase).orElse(RecoveryPhase.DONE);
        if (stands != journal.phase()) {
            throw new IllegalStateException(
                    "epoch " + journal.epoch() + " is " + stands + ", not " + journal.phase());
        }
    }

    private Topology topology() {
        return journalStore.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }
}

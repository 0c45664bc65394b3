package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.maintenance.RollingRestarts;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the requests of operators, and those that policies in the cluster file make. The result
 * of each request is stored in etcd.
 */
public final class OperatorRequests {

    private final ForcedFailovers failovers;
    private final RollingRestarts restarts;
    private final PolicySwitchovers policy;
    private final Switchovers switchovers;

    /**
     * @param nanoTime a monotonic clock
     */
    public OperatorRequests(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            PoolPauses pauses,
            ReadinessWatch readiness,
            Refusals refusals,
            LongSupplier nanoTime) {
        this.failovers = new ForcedFailovers(decider, context, journalStore);
        this.restarts =
                new RollingRestarts(context, journalStore, decider.restarts(), decider::activityOf);
        this.policy =
                new PolicySwitchovers(context, journalStore, decider.fleet(), refusals, nanoTime);
        this.switchovers =
                new Switchovers(decider, context, journalStore, pauses, readiness, nanoTime);
    }

    /** Refuses any waiting request for a switchover or a forced failover with the given reason. */
    public void refuse(Topology topology, String why) {
        switchovers.refuse(topology.epoch(), why);
        failovers.refuse(topology, why);
    }

    /**
     * Handles a request for a forced failover, whatever the verdict. Also refuses any switchover
     * request while a journal is open.
     *
     * @return the outcome, or empty if no failover was executed
     */
    public Optional<Outcome> handleFailover(
            Topology topology, Judgement judgement, Evidence evidence, @Nullable Journal open) {
        if (open != null) {
            switchovers.refuseDuring(open);
            if (!failovers.affectsOpenJournal(open)) {
                return Optional.empty();
            }
        }
        return failovers.handleRequest(topology, judgement, evidence, open);
    }

    /**
     * Handles rolling restarts and switchovers. Call this method only while the primary is not
     * declared failed.
     */
    public Optional<Outcome> handleRestartsAndSwitchovers(
            Topology topology, Judgement judgement, Evidence evidence) {
        restarts.advance(topology, judgement, evidence);
        policy.requestIfDue(topology, judgement);
        return switchovers.handleRequest(topology, judgement, evidence);
    }

    /** Ends the hold of an in-place restart if the primary has failed for another reason. */
    public void releaseRestartHold(Topology topology, Judgement judgement) {
        restarts.releaseIfPrimaryFailed(topology, judgement);
    }

    /** Returns whether a switchover by policy was due in the last round, but was blocked. */
    public boolean wasPolicySwitchoverBlocked() {
        return policy.wasBlocked();
    }
}

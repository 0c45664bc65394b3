package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.ClientTransactions;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Waits for the pools to pause before Patroni is asked for a switchover. pgbaton has no right to
 * terminate sessions in such a cluster. With {@code --terminate} it goes on after the wait, and
 * Patroni's fast shutdown of the old primary terminates them.
 */
final class PatroniDrain {

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final DrainPlan plan;

    PatroniDrain(DeciderContext decider, RecoveryContext context, SwitchoverRequest request) {

        this.decider = decider;
        this.context = context;
        this.plan =
                decider.drainPlan(context.spec(), context.spec().drain().optionsFor(request))
                        .onlyWhilePaused();
    }

    /** Returns the pre-flight report with a line on the wait for transactions. */
    SwitchoverReport withDrainOptions(SwitchoverReport report) {
        return report.with(plan.check());
    }

    /** Waits until the pools are paused, so that the switchover may be requested from Patroni. */
    void await(PoolPauses.PauseWatch pauseWatch, Epoch epoch, NodeAddress leader)
            throws SwitchoverAborted {

        Set<String> missing =
                pauseWatch.awaitOrListUnpaused(context.spec(), epoch, Deadline.after(plan.pause()));
        // The lease may have expired during the wait (I1).
        context.guard().check(context.timing().step());
        if (missing.isEmpty() || (plan.terminate() && areQueuingClients(missing))) {
            return;
        }
        throw new SwitchoverAborted(
                PoolPauses.notPausedMessage(missing, transactions(leader), plan.advice()));
    }

    /**
     * Returns whether these pools already queue new transactions, and are only waiting for running
     * ones to end.
     */
    private boolean areQueuingClients(Set<String> pools) {
        Map<String, PoolReachability> seen = decider.pools().reachabilityByPool();
        return context.spec().pools().stream()
                .filter(pool -> pools.contains(pool.name()))
                .allMatch(pool -> {
                    PoolReachability reachability = seen.get(pool.name());
                    return reachability != null
                            && reachability.paused().containsAll(pool.databases());
                });
    }

    private ClientTransactions transactions(NodeAddress leader) {
        ClusterSpec.Role monitor = context.spec().credentials().monitor();
        Duration step = context.timing().step();
        return new ClientTransactions(
                sql -> {
                    try (Session session =
                            decider.dialer()
                                    .connect(leader, Login.readOnly(monitor, "postgres"), step)) {
                        return session.query(sql, step);
                    }
                },
                List.of(monitor.user()));
    }
}

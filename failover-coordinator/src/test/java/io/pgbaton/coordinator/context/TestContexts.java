package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.recovery.EventSink;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.coordinator.recovery.host.CommandRestart;
import io.pgbaton.coordinator.recovery.host.NodeActivity;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Creates contexts that may run any program, for nodes that are not pods. */
public final class TestContexts {

    private TestContexts() {}

    /** Returns a decider's context without a cache. */
    public static DeciderContext decider(
            String cluster,
            Store store,
            Supplier<Optional<ClusterView>> views,
            EvidenceFeed evidence,
            PoolFeed pools,
            FleetBudget fleet,
            NodeDialer dialer,
            Timing timing,
            EventSink events,
            Clock clock,
            Consumer<String> moveEtcdLeader) {
        return new DeciderContext(
                cluster,
                store,
                () -> store,
                views,
                evidence,
                pools,
                fleet,
                dialer,
                timing,
                events,
                clock,
                moveEtcdLeader,
                null,
                new RoutineLogins(System::nanoTime),
                _ -> true,
                NodeRestarts.onThreads());
    }

    /** Returns a context in which standbys resolve host names themselves. */
    public static RecoveryContext recovery(
            ClusterSpec spec,
            NodeDialer dialer,
            StepGuard guard,
            Timing timing,
            EventSink events,
            Clock clock,
            NodeRestart restart) {
        return new RecoveryContext(
                spec,
                dialer,
                guard,
                timing,
                events,
                clock,
                restart,
                ReplicationRoutes.NONE,
                _ -> true);
    }

    /** Returns a context that restarts nodes with the cluster file's {@code restart.command}. */
    public static RecoveryContext recovery(
            ClusterSpec spec,
            NodeDialer dialer,
            StepGuard guard,
            Timing timing,
            EventSink events,
            Clock clock) {
        NodeRestart restart =
                new CommandRestart(spec.restart(), NodeActivity.UNOBSERVED, _ -> true);
        return recovery(spec, dialer, guard, timing, events, clock, restart);
    }
}

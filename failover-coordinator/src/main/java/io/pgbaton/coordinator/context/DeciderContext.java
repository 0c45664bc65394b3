package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.recovery.EventSink;
import io.pgbaton.coordinator.recovery.NodeRestart;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.operations.alerts.AlertBoard;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a decider of one cluster works with, from term to term. What it works with in one of them,
 * under one version of the cluster file, is a {@link RecoveryContext}.
 *
 * @param fleet what all clusters together may do at once
 * @param leaderAway asked to keep etcd's leader off a host; best effort
 * @param pods what the nodes are on Kubernetes; null: they are servers
 */
public record DeciderContext(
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
        Consumer<String> leaderAway,
        @Nullable NodePods pods) {

    /** For nodes that are servers. */
    public DeciderContext(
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
            Consumer<String> leaderAway) {
        this(
                cluster,
                store,
                views,
                evidence,
                pools,
                fleet,
                dialer,
                timing,
                events,
                clock,
                leaderAway,
                null);
    }

    /** Returns this context with another dialer. */
    public DeciderContext dialling(NodeDialer other) {
        return new DeciderContext(
                cluster,
                store,
                views,
                evidence,
                pools,
                fleet,
                other,
                timing,
                events,
                clock,
                leaderAway,
                pods);
    }

    public Optional<ClusterView> view() {
        return views.get();
    }

    /** What is worked with while this guard and this cluster file hold. */
    public RecoveryContext recovery(
            ClusterSpec spec, StepGuard guard, NodeDialer warm, AlertBoard alerts) {
        EventSink routed = new AlertRouter(alerts, events, clock);
        NodeRestart restart =
                pods == null || spec.restart() != null ? NodeRestart.by(spec.restart()) : pods;
        return new RecoveryContext(spec, warm, guard, timing, routed, clock, restart, this::route);
    }

    private @Nullable String route(String source, String target) {
        return view().map(ClusterView::servers)
                .map(servers -> servers.identities().address(source, target))
                .orElse(null);
    }
}

package io.pgbaton.coordinator.context;

import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.EventSink;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.coordinator.recovery.host.CommandRestart;
import io.pgbaton.coordinator.recovery.host.ConsumerTerminatingRestart;
import io.pgbaton.coordinator.recovery.host.NodeActivity;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.PermittedPrograms;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.operations.alerts.AlertBoard;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of one cluster's decider that outlast a term. Those for one term and one version
 * of the cluster file are in a {@link RecoveryContext}.
 *
 * @param cached returns a view of etcd for periodic reads; no decision may depend on it
 * @param fleet the limit on automatic failovers across all clusters
 * @param moveEtcdLeader moves etcd's leader off the given host; best effort
 * @param pods the nodes' Kubernetes pods, or null if the nodes are not pods
 */
public record DeciderContext(
        String cluster,
        Store store,
        Supplier<Store> cached,
        Supplier<Optional<ClusterView>> views,
        EvidenceFeed evidence,
        PoolFeed pools,
        FleetBudget fleet,
        NodeDialer dialer,
        Timing timing,
        EventSink events,
        Clock clock,
        Consumer<String> moveEtcdLeader,
        @Nullable NodePods pods,
        RoutineLogins routineLogins,
        PermittedPrograms programs,
        NodeRestarts restarts) {

    /** Returns this context with another dialer. */
    public DeciderContext withDialer(NodeDialer other) {
        return new DeciderContext(
                cluster,
                store,
                cached,
                views,
                evidence,
                pools,
                fleet,
                other,
                timing,
                events,
                clock,
                moveEtcdLeader,
                pods,
                routineLogins,
                programs,
                restarts);
    }

    public Optional<ClusterView> view() {
        return views.get();
    }

    /** Returns the context for one term's guard and one version of the cluster file. */
    public RecoveryContext recovery(
            ClusterSpec spec, StepGuard guard, NodeDialer warm, AlertBoard alerts) {
        EventSink routed = new AlertRouter(alerts, events, clock);
        return new RecoveryContext(
                spec, warm, guard, timing, routed, clock, restartOf(spec), this::route, programs);
    }

    /** Returns the plan for running transactions, within the limits of the cluster's pools. */
    public DrainPlan drainPlan(ClusterSpec spec, SwitchoverRequest.Drain options) {
        return DrainPlan.of(options, timing.switchover(), spec, pools.reachabilityByPool());
    }

    /** Returns the plan for running transactions that the cluster file's policy sets. */
    public DrainPlan drainPlan(ClusterSpec spec) {
        return drainPlan(spec, spec.drain().options());
    }

    /** Returns the way to restart the nodes of a cluster file. */
    public NodeRestart restartOf(ClusterSpec spec) {
        NodeRestart restart =
                pods == null || spec.restart() != null
                        ? new CommandRestart(spec.restart(), this::activityOf, programs)
                        : pods;
        return new ConsumerTerminatingRestart(
                restart, dialer, spec.credentials().control(), timing.step());
    }

    /** Returns what a node is doing, according to the monitors and to {@code node prepare}. */
    public NodeActivity.State activityOf(String node) {
        Evidence seen = evidence.snapshot();
        List<AgedObservation> fresh =
                seen.of(node).values().stream().filter(AgedObservation::fresh).toList();
        if (seen.isStartingOrStopping(node)) {
            return NodeActivity.State.WORKING;
        }
        if (fresh.stream().anyMatch(AgedObservation::alive)) {
            return NodeActivity.State.RUNNING;
        }
        if (rejoinProgress(node).isPresent()) {
            return NodeActivity.State.WORKING;
        }
        return fresh.stream().anyMatch(one -> one.seen().outcome() == ProbeOutcome.REFUSED)
                ? NodeActivity.State.DOWN
                : NodeActivity.State.UNKNOWN;
    }

    /** Returns the work that {@code node prepare} is doing on a node, as far as etcd shows it. */
    public Optional<RejoinProgress> rejoinProgress(String node) {
        try {
            return cached.get().get(Key.rejoining(cluster, node)).map(Versioned::value);
        } catch (StoreUnavailable e) {
            return Optional.empty();
        }
    }

    private @Nullable String route(String source, String target) {
        return view().map(ClusterView::servers)
                .map(servers -> servers.identities().address(source, target))
                .orElse(null);
    }
}

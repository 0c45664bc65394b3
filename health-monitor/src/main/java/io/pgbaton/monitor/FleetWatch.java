package io.pgbaton.monitor;

import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.monitor.domain.WatchPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the watches of all clusters, and keeps them in sync with the clusters' state in etcd.
 * Thread-safe; never waits for a node.
 */
final class FleetWatch implements AutoCloseable {

    private final WatchContext context;
    private final Map<String, ClusterWatch> clusters = new HashMap<>();
    private final Map<String, WatchPlan> plans = new HashMap<>();
    private final Map<String, KnownServers> servers = new ConcurrentHashMap<>();
    private boolean open = true;

    FleetWatch(WatchContext context) {
        this.context = context;
    }

    /** Updates a cluster's watches to match its current state in etcd. */
    synchronized void reconcile(ClusterView view) {
        servers.compute(view.name(), (_, _) -> view.servers());
        Versioned<Member> decider = view.decider();
        context.observations()
                .demand()
                .setDecider(view.name(), decider == null ? null : decider.value().id());
        reconcile(WatchPlan.of(view));
        if (view.spec() == null) {
            context.metrics().removeCluster(view.name());
        }
    }

    /** Updates one cluster's watches to match a plan. */
    synchronized void reconcile(WatchPlan plan) {
        if (!open || plan.equals(plans.get(plan.cluster()))) {
            return;
        }
        plans.put(plan.cluster(), plan);
        clusters.computeIfAbsent(
                        plan.cluster(),
                        name -> new ClusterWatch(name, context, () -> servers.get(name)))
                .reconcile(plan);
    }

    @Override
    public synchronized void close() {
        open = false;
        clusters.values().forEach(ClusterWatch::close);
        clusters.clear();
    }
}

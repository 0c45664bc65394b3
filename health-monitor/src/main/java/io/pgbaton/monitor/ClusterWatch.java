package io.pgbaton.monitor;

import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.monitor.domain.HeartbeatRun;
import io.pgbaton.monitor.domain.LoginRun;
import io.pgbaton.monitor.domain.WatchPlan;
import io.pgbaton.monitor.domain.WatchPlan.NodeTarget;
import io.pgbaton.monitor.domain.WatchPlan.PoolTarget;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the watches of one cluster's nodes, pools, heartbeat and logins. When the plan changes, only
 * the affected watches are restarted. No method waits for a node.
 */
final class ClusterWatch implements NodeWatch.Neighbours, AutoCloseable {

    private final String cluster;
    private final WatchContext context;
    private final WatchContext ofNodes;
    private final Map<String, NodeWatch> nodes = new ConcurrentHashMap<>();
    private final Map<String, PoolWatch> pools = new ConcurrentHashMap<>();
    private final HeartbeatWatch heartbeat;
    private final LoginWatch logins;
    private volatile @Nullable String primary;

    ClusterWatch(String cluster, WatchContext context, Supplier<@Nullable KnownServers> servers) {
        this.cluster = cluster;
        this.context = context;
        this.ofNodes = context.withIdentityCheck(servers);
        this.heartbeat = new HeartbeatWatch(cluster, ofNodes);
        heartbeat.start();
        this.logins = new LoginWatch(cluster, ofNodes);
        logins.start();
    }

    /** Starts and stops watches to match a plan. Callers must not call this concurrently. */
    void reconcile(WatchPlan plan) {
        primary = plan.primary();
        followNodes(byName(plan.nodes(), target -> target.address().node()));
        followPools(byName(plan.pools(), target -> target.admin().node()));
        heartbeat.setTarget(plan.heartbeat());
        logins.setTarget(plan.heartbeat());
    }

    private void followNodes(Map<String, NodeTarget> wanted) {
        nodes.forEach((name, watch) -> {
            if (!watch.target().equals(wanted.get(name))) {
                nodes.remove(name);
                watch.close();
            }
        });
        wanted.forEach((name, target) -> {
            if (!nodes.containsKey(name)) {
                NodeWatch watch = new NodeWatch(cluster, target, ofNodes, this);
                nodes.put(name, watch);
                watch.start();
            }
        });
    }

    private void followPools(Map<String, PoolTarget> wanted) {
        pools.forEach((name, watch) -> {
            if (!watch.target().equals(wanted.get(name))) {
                pools.remove(name);
                watch.close();
            }
        });
        wanted.forEach((name, target) -> {
            if (!pools.containsKey(name)) {
                PoolWatch watch = new PoolWatch(cluster, target, context);
                pools.put(name, watch);
                watch.start();
            }
        });
    }

    private static <T> Map<String, T> byName(List<T> targets, Function<T, String> name) {
        return targets.stream().collect(Collectors.toMap(name, Function.identity()));
    }

    @Override
    public boolean isPrimary(String node) {
        String known = primary;
        return node.equals(
                known == null ? context.observations().lastWritableNode(cluster) : known);
    }

    @Override
    public void wakeAllBut(String node) {
        nodes.forEach((name, watch) -> {
            if (!name.equals(node)) {
                watch.wake();
            }
        });
    }

    @Override
    public @Nullable HeartbeatRun heartbeat(String node) {
        return heartbeat.currentRun(node);
    }

    @Override
    public @Nullable LoginRun logins(String node) {
        return logins.currentRun(node);
    }

    @Override
    public void close() {
        heartbeat.close();
        logins.close();
        nodes.values().forEach(NodeWatch::close);
        pools.values().forEach(PoolWatch::close);
    }
}

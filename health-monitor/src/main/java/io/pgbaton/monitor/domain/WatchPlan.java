package io.pgbaton.monitor.domain;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpec.Pool;
import io.pgbaton.cluster.spec.ClusterSpec.PoolType;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.cluster.store.ClusterView;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and pools to monitor in one cluster, according to its current cluster file and
 * topology.
 *
 * @param heartbeat the target of the heartbeat; null before adoption, during a switchover, and
 *     while the other site is active
 */
public record WatchPlan(
        String cluster,
        List<NodeTarget> nodes,
        List<PoolTarget> pools,
        @Nullable HeartbeatTarget heartbeat) {

    /**
     * A node to probe.
     *
     * @param login the role that the probe logs in with
     * @param refusedGap the minimum time between two refused connections that confirm a failure
     * @param silence how long probes must fail before the node counts as silent
     * @param vantages all vantages of the cluster; at least one
     */
    public record NodeTarget(
            NodeAddress address,
            Role login,
            Duration refusedGap,
            Duration silence,
            List<String> vantages) {}

    /**
     * A pool to check.
     *
     * @param admin the address of the pool's admin interface, named after the pool
     * @param databases the pool's databases that belong to the cluster
     * @param login the user for the admin interface
     * @param client the role for test logins through the pool
     * @param nodes the nodes to which the pool can route
     */
    public record PoolTarget(
            PoolType type,
            NodeAddress admin,
            List<String> databases,
            Role login,
            Role client,
            List<ClusterSpec.Node> nodes) {}

    /** The primary that receives the heartbeat, and its epoch. */
    public record HeartbeatTarget(NodeAddress address, Role login, Epoch epoch) {}

    /** Returns a plan that monitors nothing. */
    public static WatchPlan none(String cluster) {
        return new WatchPlan(cluster, List.of(), List.of(), null);
    }

    /**
     * Returns the plan for a cluster. The plan is empty as long as the cluster has no valid cluster
     * file.
     */
    public static WatchPlan of(ClusterView view) {
        ClusterSpec spec = view.spec();
        if (spec == null) {
            return none(view.name());
        }
        Role monitor = spec.credentials().monitor();
        ClusterSpec.Failover failover = spec.failover();
        return new WatchPlan(
                view.name(),
                spec.nodes().stream()
                        .map(node ->
                                new NodeTarget(
                                        node.address(),
                                        monitor,
                                        failover.refusedGap(),
                                        failover.silence(),
                                        failover.vantages()))
                        .toList(),
                spec.pools().stream().map(pool -> target(pool, spec)).toList(),
                isSwitchoverInProgress(view) || view.hasRemotePrimary()
                        ? null
                        : heartbeat(view, spec));
    }

    /**
     * Returns the primary according to the topology, or null while there is no heartbeat target.
     */
    public @Nullable String primary() {
        return heartbeat == null ? null : heartbeat.address().node();
    }

    private static PoolTarget target(Pool pool, ClusterSpec spec) {
        Role monitor = spec.credentials().monitor();
        Role own = pool.credentials() == null ? monitor : pool.credentials();
        return new PoolTarget(
                pool.type(),
                new NodeAddress(pool.name(), pool.host(), pool.adminPort()),
                pool.databases(),
                own,
                new Role(monitor.user(), monitor.passwordFile(), own.encryption()),
                spec.nodes());
    }

    /**
     * Returns whether a switchover is in progress. Writes to the primary are then stopped, so no
     * heartbeat is written either.
     */
    private static boolean isSwitchoverInProgress(ClusterView view) {
        return view.recovering()
                && view.journal() != null
                && view.journal().value().kind() == Journal.Kind.SWITCHOVER;
    }

    private static @Nullable HeartbeatTarget heartbeat(ClusterView view, ClusterSpec spec) {
        if (view.topology() == null) {
            return null;
        }
        Topology topology = view.topology().value();
        return spec.node(topology.primary())
                .map(node ->
                        new HeartbeatTarget(
                                node.address(), spec.credentials().monitor(), topology.epoch()))
                .orElse(null);
    }
}

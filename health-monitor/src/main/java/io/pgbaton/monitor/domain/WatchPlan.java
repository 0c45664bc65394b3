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
 * What of one cluster is to be watched, as its spec and topology say now.
 *
 * @param heartbeat where the heartbeat goes; null before adoption, during a switchover, and where
 *     the other site serves
 */
public record WatchPlan(
        String cluster,
        List<NodeTarget> nodes,
        List<PoolTarget> pools,
        @Nullable HeartbeatTarget heartbeat) {

    /**
     * A node to probe.
     *
     * @param login who probes
     * @param refusedGap how far apart two refusals must be
     * @param silence how long a node must be missed before it counts as silent
     * @param vantages all vantages of the cluster; at least one
     */
    public record NodeTarget(
            NodeAddress address,
            Role login,
            Duration refusedGap,
            Duration silence,
            List<String> vantages) {}

    /**
     * A pool to look at.
     *
     * @param admin its console; named like the pool
     * @param databases those that matter
     * @param login who looks
     * @param client who logs in through it
     * @param nodes that it can lead to
     */
    public record PoolTarget(
            PoolType type,
            NodeAddress admin,
            List<String> databases,
            Role login,
            Role client,
            List<ClusterSpec.Node> nodes) {}

    /** The node that takes writes, and the epoch that it takes them in. */
    public record HeartbeatTarget(NodeAddress address, Role login, Epoch epoch) {}

    /** Watches nothing. */
    public static WatchPlan none(String cluster) {
        return new WatchPlan(cluster, List.of(), List.of(), null);
    }

    /** The plan for a cluster; watches nothing as long as no spec of it reads. */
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
                        .map(
                                node ->
                                        new NodeTarget(
                                                node.address(),
                                                monitor,
                                                failover.refusedGap(),
                                                failover.silence(),
                                                failover.vantages()))
                        .toList(),
                spec.pools().stream().map(pool -> target(pool, spec)).toList(),
                isSwitchedOver(view) || view.follows() ? null : heartbeat(view, spec));
    }

    /** The node that the topology calls primary. */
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

    /** Then the primary is brought to a standstill: nothing is written to it any more. */
    private static boolean isSwitchedOver(ClusterView view) {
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
                .map(
                        node ->
                                new HeartbeatTarget(
                                        node.address(),
                                        spec.credentials().monitor(),
                                        topology.epoch()))
                .orElse(null);
    }
}

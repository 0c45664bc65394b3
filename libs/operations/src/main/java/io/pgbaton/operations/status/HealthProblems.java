package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Lists the reasons why a cluster is not fully healthy, that is, in its declared state with no
 * operation in progress. This is stricter than a good {@link Headline}. Only the states named in
 * this class count as healthy, so a new or unknown state does not.
 */
public final class HealthProblems {

    private HealthProblems() {}

    /** Returns one line for each problem, or an empty list if the cluster is healthy. */
    public static List<String> of(ClusterStatus status) {
        List<String> found = new ArrayList<>();
        Headline headline = Headline.of(status);
        if (headline.tone() != Headline.Tone.GOOD) {
            found.add(headline.text());
        }
        status.alerts().forEach(a -> found.add("alert " + a.alert() + ": " + a.text()));
        found.addAll(parts(status));
        found.addAll(ongoingChanges(status));
        found.addAll(status.notes());
        return found;
    }

    private static List<String> parts(ClusterStatus status) {
        List<String> found = new ArrayList<>();
        if (status.nodes().isEmpty()) {
            found.add("no nodes are known");
        }
        for (ClusterStatus.NodeLine node : status.nodes()) {
            if (!isHealthy(node)) {
                found.add("node %s (%s): %s".formatted(node.node(), node.role(), node.state()));
            }
        }
        for (ClusterStatus.PoolLine pool : status.pools()) {
            if (!pool.state().isExactly(PoolCondition.Kind.SERVING)) {
                found.add("pool " + pool.pool() + ": " + pool.state());
            } else if (behind(pool, status)) {
                found.add("pool " + pool.pool() + " is not routed to the current primary yet");
            }
        }
        status.vantages().stream()
                .filter(vantage -> vantage.alive().isEmpty())
                .forEach(v -> found.add("no health-monitor is running at vantage " + v.vantage()));
        return found;
    }

    private static boolean isHealthy(ClusterStatus.NodeLine node) {
        NodeCondition state = node.state();
        return switch (node.role()) {
            case PRIMARY -> state.isExactly(NodeCondition.Kind.WRITABLE);
            case STANDBY ->
                    state.isExactly(NodeCondition.Kind.STREAMING)
                            || state.isExactly(NodeCondition.Kind.DELAYED);
            case PRIMARY_IN_RECOVERY, NEW_PRIMARY, OLD_PRIMARY, UNKNOWN -> false;
        };
    }

    private static boolean behind(ClusterStatus.PoolLine pool, ClusterStatus status) {
        Topology topology = status.topology();
        Long epoch = pool.epoch();
        return topology == null || epoch == null || epoch < topology.epoch().number();
    }

    private static List<String> ongoingChanges(ClusterStatus status) {
        List<String> found = new ArrayList<>();
        Topology topology = status.topology();
        if (status.degraded()) {
            found.add("commits wait for fewer standbys than the cluster file requires");
        }
        if (topology != null && topology.pending() != null) {
            found.add("a change of the synchronous standbys is in progress");
        }
        Hold hold = status.hold();
        if (hold != null) {
            found.add("automatic failovers are on hold: " + hold.reason());
        }
        if (Stream.of(status.switchover(), status.failover(), status.restart())
                .anyMatch(Objects::nonNull)) {
            found.add("a switchover, failover or restart is pending or in progress");
        }
        ParameterReport parameters = status.parameters();
        if (parameters != null) {
            parameters.lines().forEach(line -> found.add("parameters: " + line));
        }
        ClusterStatus.UpgradeLine upgrade = status.majorUpgrade();
        if (upgrade != null) {
            found.add("a major upgrade is in progress: " + upgrade.text());
        }
        return found;
    }
}

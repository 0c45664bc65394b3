package io.pgbaton.operations.status;

import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.cluster.spec.Reads;
import io.pgbaton.operations.status.ClusterStatus.NodeLine;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes may serve read-only clients.
 *
 * @param nodes all nodes of the cluster, as observed by the health-monitors
 * @param moving whether a failover or switchover is in progress; reads then do not fall back to the
 *     primary, because an old primary must serve none
 */
record ReadEndpointPolicy(List<NodeLine> nodes, Reads reads, boolean moving) {

    /** Returns why clients should not read from a node, or null if they may. */
    @Nullable String objection(NodeLine node) {
        return node.role() == NodeRole.PRIMARY ? ofPrimary(node) : ofStandby(node);
    }

    private @Nullable String ofPrimary(NodeLine node) {
        if (reads.whenNone() == Reads.WhenNone.REFUSE) {
            return "it is the primary, and reads.whenNone in the cluster file does not allow reads from it";
        }
        if (moving) {
            return "a failover or switchover is in progress";
        }
        if (node.timeline() == null) {
            return "it is the primary, and does not respond: " + node.state();
        }
        return nodes.stream().anyMatch(n -> ofStandby(n) == null)
                ? "it is the primary, and a standby is available for reads"
                : null;
    }

    private @Nullable String ofStandby(NodeLine node) {
        if (node.role() != NodeRole.STANDBY) {
            return "it is not a standby; its role is " + node.role();
        }
        if (node.state().kind() != NodeCondition.Kind.STREAMING) {
            return "it does not stream from the primary: " + node.state();
        }
        Double lag = node.lagSeconds();
        if (lag == null) {
            return "its replication lag is unknown";
        }
        Duration behind = Duration.ofMillis(Math.round(lag * 1000));
        return behind.compareTo(reads.maxLag()) > 0
                ? "it is %.1f s behind; reads.maxLag in the cluster file allows %s"
                        .formatted(lag, Quantity.format(reads.maxLag()))
                : null;
    }
}

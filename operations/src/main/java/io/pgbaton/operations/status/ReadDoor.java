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
record ReadDoor(List<NodeLine> nodes, Reads reads, boolean moving) {

    private static final String PRIMARY = "primary";

    /** Returns why clients should not read from a node, or null if they may. */
    @Nullable String objection(NodeLine node) {
        return node.role().equals(PRIMARY) ? ofPrimary(node) : ofStandby(node);
    }

    private @Nullable String ofPrimary(NodeLine node) {
        if (reads.whenNone() == Reads.WhenNone.REFUSE) {
            return "it is the primary, and reads.whenNone of the cluster file does not lead there";
        }
        if (moving) {
            return "the write role is moving";
        }
        if (node.timeline() == null) {
            return "it is the primary, and does not answer: " + node.state();
        }
        return nodes.stream().anyMatch(n -> !n.role().equals(PRIMARY) && ofStandby(n) == null)
                ? "it is the primary, and a standby serves"
                : null;
    }

    private @Nullable String ofStandby(NodeLine node) {
        if (!node.role().equals("standby")) {
            return "it is no standby now, but " + node.role();
        }
        if (!node.state().startsWith("streaming")) {
            return "it does not stream from the primary: " + node.state();
        }
        Double lag = node.lagSeconds();
        if (lag == null) {
            return "nobody knows how far it is behind";
        }
        Duration behind = Duration.ofMillis(Math.round(lag * 1000));
        return behind.compareTo(reads.maxLag()) > 0
                ? "it is %.1f s behind; reads.maxLag of the cluster file allows %s"
                        .formatted(lag, Quantity.text(reads.maxLag()))
                : null;
    }
}

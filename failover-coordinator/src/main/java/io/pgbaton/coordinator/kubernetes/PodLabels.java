package io.pgbaton.coordinator.kubernetes;

import io.pgbaton.coordinator.context.NodePods.Labels;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.operations.status.ClusterStatus.NodeLine;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the labels that a node's pod should have, so that Services route clients to the right
 * nodes.
 */
final class PodLabels {

    static final String PRIMARY = "primary";
    static final String STANDBY = "standby";

    /**
     * How long a standby stays labeled for reads after it ceases to qualify. A standby stops
     * streaming briefly when it is repointed to a new primary.
     */
    private static final Duration READ_LABEL_GRACE = Duration.ofSeconds(2);

    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    PodLabels(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    /**
     * Returns the labels that a node's pod should have. An old primary serves no reads once a
     * failover or switchover has begun, because it may show data that the new primary will never
     * have.
     *
     * @param moving whether a failover or switchover is in progress
     * @param has the pod's current labels
     */
    Labels of(NodeLine node, boolean moving, Labels has) {
        String role = role(node, moving);
        boolean may = node.noReads() == null;
        Duration closed = timers.track(node.node(), may ? null : "closed");
        boolean stays =
                has.reads()
                        && STANDBY.equals(has.role())
                        && STANDBY.equals(role)
                        && closed.compareTo(READ_LABEL_GRACE) < 0;
        return new Labels(role, may || stays);
    }

    private static @Nullable String role(NodeLine node, boolean moving) {
        return switch (node.role()) {
            case PRIMARY -> moving ? null : PRIMARY;
            case STANDBY -> STANDBY;
            case PRIMARY_IN_RECOVERY, NEW_PRIMARY, OLD_PRIMARY, UNKNOWN -> null;
        };
    }
}

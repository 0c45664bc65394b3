package io.pgbaton.coordinator.recovery.host;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.util.Optional;

/**
 * Restarts a node's PostgreSQL in a way that runs {@code pgbaton node prepare} before the server
 * starts.
 */
public interface NodeRestart {

    /** Returns why nodes cannot be restarted, or empty if they can. */
    Optional<String> unavailableReason();

    /** Returns how long a restart may take while the node shows no progress. */
    Duration maxDuration();

    /**
     * Restarts the node, and waits until the old server has stopped. Returns the reason for a
     * failure, or empty on success.
     */
    Optional<String> run(ClusterSpec.Node node);

    /**
     * Returns whether a restart replaces the node's pod, so that its address is silent for a while.
     */
    default boolean replacesPod() {
        return false;
    }
}

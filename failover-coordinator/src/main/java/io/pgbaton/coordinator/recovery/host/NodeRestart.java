package io.pgbaton.coordinator.recovery.host;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restarts a node's PostgreSQL in a way that runs {@code pgbaton node prepare} before the server
 * starts.
 */
public interface NodeRestart {

    /** Returns why nodes cannot be restarted, or empty if they can. */
    Optional<String> unavailableReason();

    /** Returns the maximum duration of a restart. */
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

    /**
     * Returns an implementation that runs the cluster file's {@code restart.command}.
     *
     * @param command the command, or null if the cluster file has none
     */
    static NodeRestart usingCommand(ClusterSpec.@Nullable Command command) {
        return new NodeRestart() {

            @Override
            public Optional<String> unavailableReason() {
                return command == null
                        ? Optional.of("the cluster file has no restart.command")
                        : Optional.empty();
            }

            @Override
            public Duration maxDuration() {
                return command == null ? Duration.ZERO : command.timeout();
            }

            @Override
            public Optional<String> run(ClusterSpec.Node node) {
                return command == null
                        ? unavailableReason()
                        : new HostCommand(command, node)
                                .run()
                                .failureReason()
                                .map(trouble -> "restart.command " + trouble);
            }
        };
    }
}

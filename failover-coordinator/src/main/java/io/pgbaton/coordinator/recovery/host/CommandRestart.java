package io.pgbaton.coordinator.recovery.host;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restarts a node with the cluster file's {@code restart.command}. A shutdown checkpoint, the
 * archiver, a rewind and a clone can each take far longer than any timeout, so the command is not
 * killed while the node is working.
 *
 * @param command the command, or null if the cluster file has none
 */
public record CommandRestart(
        ClusterSpec.@Nullable Command command, NodeActivity activity, PermittedPrograms permitted)
        implements NodeRestart {

    private static final Duration POLL = Duration.ofMillis(200);

    /** The number of checks that must agree, because a stopping server is briefly silent. */
    private static final int AGREEING_CHECKS = 10;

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

    /**
     * {@inheritDoc}
     *
     * <p>The command may give up by itself, as {@code pg_ctl} does after a minute. It is then run
     * once more if the server stops later.
     */
    @Override
    public Optional<String> run(ClusterSpec.Node node) {
        if (command == null) {
            return unavailableReason();
        }
        Optional<String> problem = runOnce(command, node);
        if (problem.isEmpty() || !activity.isWorking(node.name())) {
            return problem;
        }
        return switch (awaitEndOfWork(node.name())) {
            case RUNNING -> Optional.empty();
            case DOWN -> runOnce(command, node);
            case WORKING, UNKNOWN -> problem;
        };
    }

    private Optional<String> runOnce(ClusterSpec.Command declared, ClusterSpec.Node node) {
        return new HostCommand(declared, node, permitted)
                .run(() -> activity.isWorking(node.name()))
                .failureReason()
                .map(problem -> "restart.command " + problem);
    }

    private NodeActivity.State awaitEndOfWork(String node) {
        NodeActivity.State state = NodeActivity.State.WORKING;
        int idle = 0;
        while (idle < AGREEING_CHECKS && !Thread.currentThread().isInterrupted()) {
            Wait.sleep(POLL);
            state = activity.of(node);
            idle = state == NodeActivity.State.WORKING ? 0 : idle + 1;
        }
        return state;
    }
}

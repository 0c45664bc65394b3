package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Tracks the node restarts that this decider has started. Each runs on its own thread, so the
 * decider's thread never waits for one.
 */
final class RestartRuns {

    private static final Logger LOG = Logger.getLogger(RestartRuns.class);

    private final Map<String, Run> runs = new ConcurrentHashMap<>();

    /**
     * A restart that has ended.
     *
     * @param problem the reason for its failure, or empty if it succeeded
     */
    record Ended(long nanos, Optional<String> problem) {

        /** Returns the time since the restart ended. */
        Duration timeSinceEnd() {
            return Duration.ofNanos(System.nanoTime() - nanos);
        }
    }

    private static final class Run {
        private volatile Optional<Ended> ended = Optional.empty();
    }

    /**
     * Returns the result of a node's restart, or empty while it is running. Starts the restart if
     * none has been started.
     */
    Optional<Ended> startOrPoll(NodeRestart restart, ClusterSpec.Node node) {
        return runs.computeIfAbsent(node.name(), name -> launch(restart, node, () -> {})).ended;
    }

    /** Starts a restart of the node, whose thread runs another task first. */
    void start(NodeRestart restart, ClusterSpec.Node node, Runnable before) {
        runs.put(node.name(), launch(restart, node, before));
    }

    /** Returns the result of a node's restart, or empty if it is running or was not started. */
    Optional<Ended> result(String node) {
        return Optional.ofNullable(runs.get(node)).flatMap(run -> run.ended);
    }

    /** Returns whether this decider has started a restart of the node. */
    boolean wasStarted(String node) {
        return runs.containsKey(node);
    }

    /** Forgets a node's restart, so that the next call of {@link #startOrPoll} starts a new one. */
    void forget(String node) {
        runs.remove(node);
    }

    private static Run launch(NodeRestart restart, ClusterSpec.Node node, Runnable before) {
        Run run = new Run();
        Thread.ofVirtual()
                .name("rolling-restart-" + node.name())
                .start(() -> {
                    before.run();
                    Optional<String> problem = restart.run(node);
                    LOG.infof(
                            "restart attempted for a rolling restart node=%s error=%s",
                            node.name(), problem.orElse("none"));
                    run.ended = Optional.of(new Ended(System.nanoTime(), problem));
                });
        return run;
    }
}

package io.pgbaton.coordinator.recovery.host;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs all restarts of a cluster's nodes, in the background and never two of one node at once.
 * Outlasts terms and versions of the cluster file, as a restart can. Thread-safe.
 */
public final class NodeRestarts {

    /** The usual time from the end of a restart until it may be repeated. */
    public static final Duration RETRY = Duration.ofMinutes(1);

    private static final Logger LOG = Logger.getLogger(NodeRestarts.class);

    /** The operation for which a node is restarted. Each has its own retries and results. */
    public enum Purpose {
        REJOIN,
        RAISED_LIMIT,
        HELD_REPLAY,
        ROLLING_RESTART,
        IN_PLACE_RESTORE,
        MAJOR_UPGRADE
    }

    /**
     * Identifies a restart and its repetitions.
     *
     * @param occasion such as a request's ID; the restart for another one is no repetition
     */
    public record Need(ClusterSpec.Node node, Purpose purpose, Object occasion) {}

    /**
     * The result of a restart.
     *
     * @param problem the reason for its failure, or empty if it succeeded
     */
    public record Ended(Duration timeSinceEnd, Optional<String> problem) {}

    private record Key(String node, Purpose purpose) {
        static Key of(Need need) {
            return new Key(need.node().name(), need.purpose());
        }
    }

    private static final class Run {
        private final Need need;
        private @Nullable Long endedAt;
        private Optional<String> problem = Optional.empty();

        Run(Need need) {
            this.need = need;
        }
    }

    private final LongSupplier nanoTime;
    private final Executor background;
    private final Set<String> restarting = new HashSet<>();
    private final Map<Key, Run> lastRuns = new HashMap<>();

    /**
     * @param nanoTime a monotonic clock
     */
    public NodeRestarts(LongSupplier nanoTime, Executor background) {
        this.nanoTime = nanoTime;
        this.background = background;
    }

    /** Returns an instance that runs each restart on a thread of its own. */
    public static NodeRestarts onThreads() {
        return new NodeRestarts(System::nanoTime, Thread.ofVirtual().name("restart")::start);
    }

    /** Starts a restart like the other overload, for a caller that polls its {@link #result}. */
    public boolean startIfDue(Need need, NodeRestart method, Duration retry) {
        return startIfDue(need, method, retry, () -> {}, _ -> {});
    }

    /**
     * Starts a restart, unless the node is being restarted or this restart has ended recently.
     *
     * @param retry counts from the end of a restart, because a rewind can take hours
     * @param before runs first, on the restart's thread
     * @param after receives the reason for the failure, if any, on that thread
     * @return whether the restart was started
     */
    public boolean startIfDue(
            Need need,
            NodeRestart method,
            Duration retry,
            Runnable before,
            Consumer<Optional<String>> after) {
        Run run = new Run(need);
        synchronized (this) {
            if (result(need).filter(last -> last.timeSinceEnd().compareTo(retry) < 0).isPresent()
                    || !restarting.add(need.node().name())) {
                return false;
            }
            lastRuns.put(Key.of(need), run);
        }
        background.execute(() -> {
            Optional<String> problem = Optional.of("the restart failed; see the coordinator's log");
            try {
                before.run();
                problem = method.run(need.node());
            } finally {
                end(run, problem);
            }
            after.accept(problem);
        });
        return true;
    }

    private synchronized void end(Run run, Optional<String> problem) {
        LOG.infof(
                "restart ended node=%s purpose=%s error=%s",
                run.need.node().name(), run.need.purpose(), problem.orElse("none"));
        run.problem = problem;
        run.endedAt = nanoTime.getAsLong();
        restarting.remove(run.need.node().name());
    }

    /** Returns whether a node is being restarted, for any purpose. */
    public synchronized boolean isRestarting(String node) {
        return restarting.contains(node);
    }

    /** Returns the result of a restart, or empty if it is running or was not started. */
    public synchronized Optional<Ended> result(Need need) {
        Run run = lastRuns.get(Key.of(need));
        return run == null || run.endedAt == null || !run.need.equals(need)
                ? Optional.empty()
                : Optional.of(
                        new Ended(
                                Duration.ofNanos(nanoTime.getAsLong() - run.endedAt), run.problem));
    }

    /** Forgets a node's last restart for a purpose, so that the next one is due immediately. */
    public synchronized void forget(String node, Purpose purpose) {
        lastRuns.remove(new Key(node, purpose));
    }
}

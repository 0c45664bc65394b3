package io.pgbaton.coordinator.decider;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Lets a coordinator's clusters take turns during an overload (docs/design/decisions/0165). If all
 * of them were served at once, each would miss its deadlines and start again. Thread-safe.
 */
public final class Turns {
    private static final Logger LOG = Logger.getLogger(Turns.class);

    /** Two vantages must be slow within this time. One slow vantage may just be far away. */
    private static final Duration SLOW_WINDOW = Duration.ofSeconds(5);

    /** How long turns are taken after the last sign of an overload. */
    private static final Duration OVERLOAD_DURATION = Duration.ofSeconds(30);

    private final Queue failovers = new Queue(2, Duration.ofSeconds(5));
    private final Queue routine = new Queue(1, Duration.ofSeconds(1));
    private final Map<String, Long> slowAt = new HashMap<>();
    private final LongSupplier nanoTime;
    private @Nullable Long overloadedAt;

    /**
     * @param nanoTime a monotonic clock
     */
    public Turns(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records that a vantage's monitor has responded late, or reported its own overload. */
    public synchronized void recordSlow(String vantage) {
        long now = nanoTime.getAsLong();
        slowAt.put(vantage, now);
        slowAt.values().removeIf(at -> now - at > SLOW_WINDOW.toNanos());
        if (slowAt.size() >= 2) {
            if (!isOverloaded(now)) {
                LOG.warnf(
                        "health-monitors respond slowly, so clusters are served in turns; give the services more CPU vantages=%s",
                        slowAt.keySet());
            }
            overloadedAt = now;
        }
    }

    /**
     * Returns whether a cluster may run a round now. If not, it keeps its place until it is
     * released.
     *
     * @param failing whether the cluster's primary may need to be replaced
     */
    synchronized boolean claim(String cluster, boolean failing) {
        Queue own = failing ? failovers : routine;
        (failing ? routine : failovers).remove(cluster);
        advance();
        if (!isOverloaded(nanoTime.getAsLong())) {
            return true;
        }
        own.add(cluster);
        advance();
        return !own.waiting.contains(cluster);
    }

    /** Ends a cluster's turn, or its wait for one. */
    synchronized void release(String cluster) {
        failovers.remove(cluster);
        routine.remove(cluster);
    }

    /** Returns the clusters that wait for their turn. */
    public synchronized List<String> waiting() {
        advance();
        return Stream.concat(failovers.waiting.stream(), routine.waiting.stream()).toList();
    }

    private void advance() {
        long now = nanoTime.getAsLong();
        for (Queue queue : List.of(failovers, routine)) {
            if (isOverloaded(now)) {
                queue.advance(now);
            } else {
                queue.waiting.clear();
            }
        }
    }

    private boolean isOverloaded(long now) {
        return overloadedAt != null && now - overloadedAt <= OVERLOAD_DURATION.toNanos();
    }

    /** A turn ends after a fixed time, because a failover may be blocked indefinitely. */
    private static final class Queue {
        private final SequencedSet<String> waiting = new LinkedHashSet<>();
        private final Map<String, Long> servedSince = new HashMap<>();
        private final int capacity;
        private final Duration length;

        Queue(int capacity, Duration length) {
            this.capacity = capacity;
            this.length = length;
        }

        void add(String cluster) {
            if (!servedSince.containsKey(cluster)) {
                waiting.add(cluster);
            }
        }

        void remove(String cluster) {
            waiting.remove(cluster);
            servedSince.remove(cluster);
        }

        void advance(long now) {
            servedSince.values().removeIf(since -> now - since >= length.toNanos());
            while (servedSince.size() < capacity && !waiting.isEmpty()) {
                servedSince.put(waiting.removeFirst(), now);
            }
        }
    }
}

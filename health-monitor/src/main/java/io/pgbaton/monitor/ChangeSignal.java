package io.pgbaton.monitor;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Counts significant changes in the observations, and wakes the long-polling requests that wait for
 * one. Thread-safe; never blocks.
 */
final class ChangeSignal {

    private final Set<CompletableFuture<Void>> waiting = new LinkedHashSet<>();
    private final Map<String, Long> changedAt = new TreeMap<>();
    private long count;

    /** Counts a change in a cluster and completes all waiting futures, on another thread. */
    void signal(String cluster) {
        List<CompletableFuture<Void>> answered;
        synchronized (this) {
            changedAt.put(cluster, ++count);
            answered = List.copyOf(waiting);
            waiting.clear();
        }
        if (!answered.isEmpty()) {
            Thread.startVirtualThread(() -> answered.forEach(one -> one.complete(null)));
        }
    }

    /** Returns the clusters that have changed since the count had this value. */
    synchronized List<String> changedSince(long known) {
        return changedAt.entrySet().stream()
                .filter(change -> change.getValue() > known)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the number of changes since this monitor started. */
    synchronized long count() {
        return count;
    }

    /**
     * Returns a future that completes immediately if the change count differs from {@code known},
     * and otherwise at the next change.
     *
     * @param bound the time after which the future completes even without a change
     */
    CompletableFuture<Void> whenChanged(long known, Duration bound) {
        CompletableFuture<Void> one = new CompletableFuture<>();
        synchronized (this) {
            if (count != known) {
                one.complete(null);
                return one;
            }
            waiting.add(one);
        }
        one.completeOnTimeout(null, bound.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(() -> forget(one));
        return one;
    }

    private synchronized void forget(CompletableFuture<Void> one) {
        waiting.remove(one);
    }
}

package io.pgbaton.monitor.domain;

import java.time.Duration;

/**
 * When a probe ran, on the monotonic clock.
 *
 * @param timeout the timeout of its connection attempt, and of its query
 */
public record ProbeTimes(long startedNanos, long endedNanos, Duration timeout) {

    /**
     * Returns since when a missed probe proves that the node was unavailable. One that took longer
     * than its timeout had an answer at first, or ran while the monitor itself was stalled.
     */
    long missedSince() {
        return Math.max(startedNanos, endedNanos - timeout.toNanos());
    }

    public Duration latency() {
        return Duration.ofNanos(endedNanos - startedNanos);
    }
}

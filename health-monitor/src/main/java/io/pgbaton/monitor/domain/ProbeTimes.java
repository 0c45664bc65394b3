package io.pgbaton.monitor.domain;

import java.time.Duration;

/**
 * The start and end of a probe, on the monotonic clock.
 *
 * @param timeout the timeout of the probe's connection attempt, and of its query
 */
public record ProbeTimes(long startedNanos, long endedNanos, Duration timeout) {

    /**
     * Returns the time from which a missed probe proves that the node was unavailable. If the probe
     * took longer than its timeout, the node responded at first or the monitor itself was stalled,
     * so only the last timeout period counts.
     */
    long missedSince() {
        return Math.max(startedNanos, endedNanos - timeout.toNanos());
    }

    public Duration latency() {
        return Duration.ofNanos(endedNanos - startedNanos);
    }
}

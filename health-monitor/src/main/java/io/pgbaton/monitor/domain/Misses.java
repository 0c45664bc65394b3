package io.pgbaton.monitor.domain;

import java.time.Duration;

/**
 * A run of consecutive probes that were refused or silent, in any mix. The times are those at which
 * the probes were sent, on the monotonic clock, so the node was unavailable for at least {@link
 * #length}.
 */
public record Misses(long firstNanos, long lastNanos) {

    /** Returns the time between the first and the latest missed probe. */
    public Duration length() {
        return Duration.ofNanos(Math.max(0, lastNanos - firstNanos));
    }
}

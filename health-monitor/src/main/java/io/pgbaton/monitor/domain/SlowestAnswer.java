package io.pgbaton.monitor.domain;

import java.time.Duration;

/**
 * A node's slowest recent answer. A node that is known to be slow gets more time before a probe is
 * reported as missed. Otherwise its outcome would change twice with every probe.
 *
 * @param nanos when the answer arrived, on the monotonic clock
 */
public record SlowestAnswer(Duration latency, long nanos) {

    /** The value before the node's first answer. */
    public static final SlowestAnswer NONE = new SlowestAnswer(Duration.ZERO, 0);

    private static final Duration RETENTION = Duration.ofSeconds(10);

    /** Returns the slowest recent answer after one more has arrived. */
    public SlowestAnswer after(Duration next, long now) {
        return next.compareTo(latency) >= 0 || now - nanos > RETENTION.toNanos()
                ? new SlowestAnswer(next, now)
                : this;
    }

    /**
     * Returns the timeout of a probe that follows an answer: twice this latency, but at most {@code
     * silence}, so that a failure is not detected later, and at least the usual timeout.
     */
    public Duration timeout(Duration usual, Duration silence) {
        long expected = Math.min(latency.toNanos() * 2, silence.toNanos());
        return Duration.ofNanos(Math.max(usual.toNanos(), expected));
    }
}

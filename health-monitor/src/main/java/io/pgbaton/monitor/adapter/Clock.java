package io.pgbaton.monitor.adapter;

import io.pgbaton.monitor.domain.Stalls;
import java.time.Duration;
import java.time.Instant;

/** The health-monitor's source of time, which tests can control. */
public interface Clock {

    /** Returns the wall-clock time, for timestamps that users and other machines read. */
    Instant now();

    /** Returns the monotonic time in nanoseconds since this clock was created. Never negative. */
    long nanos();

    /** Returns how much of {@link #nanos} the monitor has spent {@linkplain Stalls stalled}. */
    long stalledNanos();

    /** Returns whether the monitor stalls so often that its timeouts prove nothing. */
    boolean overloaded();

    /** Returns the monotonic time without the monitor's stalls. */
    default long awakeNanos() {
        return nanos() - stalledNanos();
    }

    /**
     * Returns whether the monitor itself may be the reason why a request has just timed out.
     *
     * @param stalledBefore the value of {@link #stalledNanos} when the request was sent
     */
    default boolean mayHaveCausedTimeout(long stalledBefore, Duration timeout) {
        return overloaded() || stalledNanos() - stalledBefore > timeout.toNanos() / 4;
    }
}

package io.pgbaton.operations.alerts;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Speeds up the clock for alerts and notifications, so that tests need not wait out the delays that
 * protect operators from noise. {@code -Dtelling.pace=5} makes it five times as fast. No verdict,
 * lease or quorum rule uses this clock.
 */
public final class AlertClock {

    private static final int SPEEDUP = Integer.getInteger("telling.pace", 1);

    private AlertClock() {}

    /** Returns a monotonic clock that runs faster than the given one by the configured factor. */
    public static LongSupplier of(LongSupplier nanoTime) {
        return () -> SPEEDUP * nanoTime.getAsLong();
    }

    /** Returns the real time in which the given duration passes on the accelerated clock. */
    public static Duration toRealTime(Duration usual) {
        return usual.dividedBy(SPEEDUP);
    }
}

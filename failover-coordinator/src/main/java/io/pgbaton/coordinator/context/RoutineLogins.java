package io.pgbaton.coordinator.context;

import io.pgbaton.connect.retry.Backoff;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Suspends a coordinator's routine checks for a while after it has lost a lease. A new term makes
 * all of a cluster's checks due, and on a starved machine their logins would cost the next lease
 * too. Thread-safe.
 */
public final class RoutineLogins {

    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    private final Backoff pauses = new Backoff(MAX_INTERVAL, MAX_INTERVAL);
    private final LongSupplier nanoTime;
    private volatile long resumeAt;

    /**
     * @param nanoTime a monotonic clock
     */
    public RoutineLogins(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.resumeAt = nanoTime.getAsLong();
    }

    /** Suspends the checks for 30 to 60 s from now. */
    public void suspend() {
        resumeAt = nanoTime.getAsLong() + pauses.next().toNanos();
    }

    public boolean areSuspended() {
        return nanoTime.getAsLong() - resumeAt < 0;
    }
}

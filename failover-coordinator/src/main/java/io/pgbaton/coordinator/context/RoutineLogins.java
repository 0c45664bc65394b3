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

    private static final Duration LONGEST = Duration.ofMinutes(1);

    private final Backoff pauses = new Backoff(LONGEST, LONGEST);
    private final LongSupplier nanos;
    private volatile long resumeAt;

    /**
     * @param nanos a monotonic clock
     */
    public RoutineLogins(LongSupplier nanos) {
        this.nanos = nanos;
        this.resumeAt = nanos.getAsLong();
    }

    /** Suspends the checks for 30 to 60 s from now. */
    public void suspend() {
        resumeAt = nanos.getAsLong() + pauses.next().toNanos();
    }

    public boolean areSuspended() {
        return nanos.getAsLong() - resumeAt < 0;
    }
}

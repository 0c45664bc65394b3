package io.pgbaton.coordinator.context;

import io.pgbaton.connect.node.LoginLimit;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.retry.Backoff;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits the logins of a coordinator's routine checks, and suspends the checks for a while after it
 * has lost a lease. A new term makes all of a cluster's checks due, and on a starved machine their
 * logins would cost the next lease too. Thread-safe.
 */
public final class RoutineLogins {

    private static final Duration MAX_INTERVAL = Duration.ofMinutes(1);

    private final Backoff pauses = new Backoff(MAX_INTERVAL, MAX_INTERVAL);
    private final LoginLimit limit = new LoginLimit(Duration.ofSeconds(10));
    private final LongSupplier nanoTime;
    private volatile long resumeAt;

    /**
     * @param nanoTime a monotonic clock
     */
    public RoutineLogins(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.resumeAt = nanoTime.getAsLong();
    }

    /** Returns a dialer whose logins wait for their turn among those of all clusters. */
    public NodeDialer limiting(NodeDialer dialer) {
        return limit.limiting(dialer);
    }

    /** Suspends the checks for 30 to 60 s from now. */
    public void suspend() {
        resumeAt = nanoTime.getAsLong() + pauses.next().toNanos();
    }

    public boolean areSuspended() {
        return nanoTime.getAsLong() - resumeAt < 0;
    }
}

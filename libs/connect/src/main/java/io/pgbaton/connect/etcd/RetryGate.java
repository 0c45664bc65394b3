package io.pgbaton.connect.etcd;

import java.time.Duration;

/**
 * Limits the requests that one process sends to a failing etcd member, however many of its threads
 * are retrying. A member that has lost its leader for lack of CPU time needs that time for the
 * election. Times are from the monotonic clock. Thread-safe.
 */
final class RetryGate {

    /**
     * The divisor that turns the time for which the member has been failing into the interval
     * between requests. A single caller pauses for longer, so an ordinary election ends no later.
     */
    private static final int BACKOFF_DIVISOR = 25;

    private static final long MAX_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

    private long passedAt;

    RetryGate(long now) {
        this.passedAt = now - MAX_DELAY_NANOS;
    }

    /** Returns whether a request may be sent, and if so counts it. */
    synchronized boolean tryPass(long now, Duration failingFor) {
        if (now - passedAt < Math.min(failingFor.toNanos() / BACKOFF_DIVISOR, MAX_DELAY_NANOS)) {
            return false;
        }
        passedAt = now;
        return true;
    }
}

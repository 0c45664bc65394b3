package io.pgbaton.operator.cluster;

import io.pgbaton.connect.retry.Backoff;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Spaces out repeated attempts, so that a request that keeps being refused does not fill the audit
 * log.
 */
final class RequestPacing {

    private static final Duration FIRST_DELAY = Duration.ofSeconds(20);
    private static final Duration MAX_DELAY = Duration.ofHours(1);

    private @Nullable Object attempted;
    private final Backoff delays = new Backoff(FIRST_DELAY, MAX_DELAY);
    private Instant notBefore = Instant.MIN;

    /**
     * Returns whether the attempt may be made now, and if so counts it. An attempt that differs
     * from the previous one is never delayed.
     */
    boolean tryAttempt(Object attempt, Instant now) {
        boolean repeated = attempt.equals(attempted);
        if (repeated && now.isBefore(notBefore)) {
            return false;
        }
        if (!repeated) {
            delays.reset();
        }
        attempted = attempt;
        notBefore = now.plus(delays.next());
        return true;
    }
}

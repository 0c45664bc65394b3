package io.pgbaton.operator.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Spaces out repeated attempts, so that a request that keeps being refused does not fill the audit
 * log.
 */
final class Backoff {

    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofHours(1);

    private @Nullable Object attempted;
    private Duration delay = FIRST;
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
        delay = repeated ? Collections.min(List.of(delay.multipliedBy(2), LONGEST)) : FIRST;
        attempted = attempt;
        notBefore = now.plus(delay);
        return true;
    }
}

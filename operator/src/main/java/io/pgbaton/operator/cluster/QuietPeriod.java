package io.pgbaton.operator.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Suspends the reconciliation of a healthy cluster until something changes. Used by one thread at a
 * time.
 */
public final class QuietPeriod {

    /**
     * Bounds the delay for what no watch reports, such as a deleted Service or a changed Secret.
     */
    private static final Duration MAX_DURATION = Duration.ofSeconds(30);

    private Optional<?> state = Optional.empty();
    private Instant end = Instant.MIN;

    /**
     * Begins a period after a reconciliation that found nothing to do.
     *
     * @param before the versions of everything watched, from before that reconciliation
     */
    public void begin(Optional<?> before, Instant now) {
        state = before;
        end = now.plus(MAX_DURATION);
    }

    /**
     * Returns whether the period lasts, and ends it otherwise.
     *
     * @param current the versions of everything watched; empty if they are unknown
     */
    public boolean lasts(Optional<?> current, Instant now) {
        if (current.isEmpty() || !current.equals(state) || !now.isBefore(end)) {
            state = Optional.empty();
        }
        return state.isPresent();
    }
}

package io.pgbaton.pools;

import java.time.Instant;
import java.time.InstantSource;

/**
 * A clock that starts at the wall-clock time and then advances with the monotonic clock, so it
 * never jumps.
 */
final class SteadyClock implements InstantSource {
    private final Instant start = Instant.now();
    private final long startNanos = System.nanoTime();

    @Override
    public Instant instant() {
        return start.plusNanos(System.nanoTime() - startNanos);
    }
}

package io.pgbaton.monitor;

import io.pgbaton.monitor.adapter.Clock;
import io.pgbaton.monitor.domain.Stalls;
import java.time.Instant;

/** The system's clocks, and the stalls that {@link StallWatch} measures. */
final class SystemClock implements Clock {

    private final long origin = System.nanoTime();
    private final Stalls stalls = new Stalls();

    /** Records that the monitor is running; see {@link Stalls#tick}. */
    void tick() {
        stalls.tick(nanos());
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public long nanos() {
        return System.nanoTime() - origin;
    }

    @Override
    public long stalledNanos() {
        return stalls.totalNanos(nanos());
    }

    @Override
    public boolean overloaded() {
        return stalls.overloaded(nanos());
    }
}

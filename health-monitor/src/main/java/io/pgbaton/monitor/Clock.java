package io.pgbaton.monitor;

import java.time.Instant;

/** The health-monitor's source of time, which tests can control. */
interface Clock {

    /** Returns the wall-clock time, for timestamps that users and other machines read. */
    Instant now();

    /** Returns the monotonic time in nanoseconds since this clock was created. Never negative. */
    long nanos();

    /** Returns a clock that is backed by the system's clocks. */
    static Clock system() {
        long origin = System.nanoTime();
        return new Clock() {
            @Override
            public Instant now() {
                return Instant.now();
            }

            @Override
            public long nanos() {
                return System.nanoTime() - origin;
            }
        };
    }
}

package io.pgbaton.events;

import java.time.Instant;

/** Published when a pool's actual state differs from the declared one, and is being repaired. */
public record PoolDrifted(
        String cluster, String pool, long epoch, String expected, String found, Instant at)
        implements Event {
    @Override
    public String subject() {
        return pool;
    }
}

package io.pgbaton.events;

import java.time.Instant;

/** Published when a pool could not be routed to this epoch's primary. The change is retried. */
public record PoolFailed(String cluster, String pool, long epoch, String reason, Instant at)
        implements Event {
    @Override
    public String subject() {
        return pool;
    }
}

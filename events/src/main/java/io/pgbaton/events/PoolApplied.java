package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when a pool has been verified to route its clients to this epoch's primary.
 *
 * @param target {@code host:port} of the primary
 * @param tookMillis the time from the first statement sent to the pool until the verification
 */
public record PoolApplied(
        String cluster, String pool, long epoch, String target, double tookMillis, Instant at)
        implements Event {
    @Override
    public String subject() {
        return pool;
    }
}

package io.pgbaton.events;

import java.time.Instant;
import java.util.List;

/**
 * Published when a pool starts queuing its clients, because the primary is suspected to have failed
 * or a failover or switchover is in progress.
 */
public record PoolPaused(
        String cluster,
        String pool,
        List<String> databases,
        String reason,
        double tookMillis,
        Instant at)
        implements Event {
    @Override
    public String subject() {
        return pool;
    }
}

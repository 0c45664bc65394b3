package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when a failover or switchover ends without a new primary, because it was abandoned or
 * the old primary was re-adopted.
 *
 * @param outcome {@code abandoned} or {@code re-adopted}
 */
public record RecoveryAborted(String cluster, long epoch, String outcome, String reason, Instant at)
        implements Event {
    @Override
    public String subject() {
        return cluster;
    }
}

package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when a decider starts a failover or switchover in a new epoch, or resumes one that
 * another decider started.
 *
 * @param epoch the new epoch
 * @param oldPrimary the previous primary
 * @param resumed whether another decider started the recovery
 */
public record RecoveryStarted(
        String cluster,
        long epoch,
        String kind,
        String oldPrimary,
        String reason,
        boolean resumed,
        Instant at)
        implements Event {
    @Override
    public String subject() {
        return cluster;
    }
}

package io.pgbaton.events;

import java.time.Instant;
import java.util.Map;

/**
 * Published when the decider refuses to promote a standby. When in doubt, pgbaton leaves the
 * cluster unchanged.
 *
 * @param veto the stable name of the reason
 * @param reason a one-sentence explanation
 * @param nodes the problem with each node, by node name
 */
public record RecoveryRefused(
        String cluster,
        long epoch,
        String veto,
        String reason,
        Map<String, String> nodes,
        Instant at)
        implements Event {
    @Override
    public String subject() {
        return cluster;
    }
}

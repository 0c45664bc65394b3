package io.pgbaton.events;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Published when a failover or switchover has reached a new phase and written it to the journal.
 *
 * @param phase the journal's phase, as named in docs/design/failover.md
 * @param candidate the node to be promoted; null until it is chosen
 * @param detail what was observed, in one sentence
 */
public record RecoveryAdvanced(
        String cluster,
        long epoch,
        String phase,
        @Nullable String candidate,
        @Nullable String detail,
        Instant at)
        implements Event {
    @Override
    public String subject() {
        return cluster;
    }
}

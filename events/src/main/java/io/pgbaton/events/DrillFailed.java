package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when a restore drill has failed: the latest backup could not be restored, or the
 * restored copy failed verification.
 */
public record DrillFailed(String cluster, String reason, Instant at) implements Event {
    @Override
    public String subject() {
        return cluster;
    }
}

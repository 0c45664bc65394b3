package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when a restore drill has succeeded: a backup was restored separately from the cluster,
 * and the copy started.
 *
 * @param backup the backup's label in the repository
 * @param lostMillis the data loss (RPO) if the whole cluster had been destroyed when the drill
 *     started
 * @param tookMillis the recovery time, from the start of the restore to the copy's first response
 */
public record DrillCompleted(
        String cluster, String backup, long lostMillis, long tookMillis, Instant at)
        implements Event {
    @Override
    public String subject() {
        return backup;
    }
}

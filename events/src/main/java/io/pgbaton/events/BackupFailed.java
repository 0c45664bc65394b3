package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when a backup has failed and will not be retried.
 *
 * @param author the user who requested the backup, or {@code schedule} for a scheduled one
 * @param tries the number of attempts
 */
public record BackupFailed(String cluster, String author, int tries, String reason, Instant at)
        implements Event {
    @Override
    public String subject() {
        return cluster;
    }
}

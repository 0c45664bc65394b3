package io.pgbaton.events;

import java.time.Instant;

/**
 * Published when a backup, and the WAL needed to restore it, are in the repository.
 *
 * @param backup the backup's label in the repository
 * @param author the user who requested the backup, or {@code schedule} for a scheduled one
 * @param bytes the size of the database
 */
public record BackupCompleted(
        String cluster, String backup, String author, long bytes, double tookMillis, Instant at)
        implements Event {
    @Override
    public String subject() {
        return backup;
    }
}

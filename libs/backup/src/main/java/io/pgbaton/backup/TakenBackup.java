package io.pgbaton.backup;

import io.pgbaton.cluster.domain.Lsn;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A backup in the repository.
 *
 * @param label the backup's name in the repository
 * @param timeline the timeline on which it was taken
 * @param end the end of the WAL that it needs to become consistent
 * @param size the database size in bytes
 * @param stored its size in the repository, in bytes
 * @param sound whether all page checksums were correct
 * @param full whether it is a full backup, which depends on no other
 * @param start the start of the WAL that it needs
 * @param base the label of the backup that it depends on, or null if it is full or the tool does
 *     not report the base
 */
public record TakenBackup(
        String label,
        Instant began,
        Instant ended,
        int timeline,
        Lsn end,
        long size,
        long stored,
        boolean sound,
        boolean full,
        Lsn start,
        @Nullable String base) {

    /** The precision with which the backup tools report a backup's end time. */
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Returns the earliest recovery target time that can be reached from this backup. */
    public Instant earliestTarget() {
        return ended.plus(SECOND);
    }
}

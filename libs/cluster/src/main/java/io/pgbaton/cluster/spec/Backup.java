package io.pgbaton.cluster.spec;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A cluster's backup configuration: which backups are taken, where they are stored, and how many
 * are kept.
 *
 * @param repository the backup tool's own configuration file, which defines the repository; it must
 *     exist on the backup-schedulers' hosts and on any host that restores
 * @param stanza the cluster's name in the repository; used only by pgBackRest
 * @param schedule the schedule for full backups
 * @param incremental the schedule for incremental backups; null to take them only on request
 * @param from the node whose files are copied
 * @param drills the schedule for restore drills; null to run them only on request
 * @param keep the number of full backups to retain, along with the WAL since the oldest of them
 */
public record Backup(
        Engine engine,
        Path repository,
        String stanza,
        Schedule schedule,
        @Nullable Schedule incremental,
        Source from,
        @Nullable Schedule drills,
        int keep) {

    /** The tool that takes the backups. */
    public enum Engine {
        PGBACKREST,
        WAL_G
    }

    /** The node from which a backup is taken. */
    public enum Source {
        PRIMARY,
        /** A standby that can be spared for the backup, or the primary if there is none. */
        STANDBY
    }
}

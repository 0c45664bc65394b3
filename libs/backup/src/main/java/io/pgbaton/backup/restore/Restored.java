package io.pgbaton.backup.restore;

import io.pgbaton.backup.host.CopyOwner;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A restored copy of the cluster that has completed recovery and was shut down cleanly.
 *
 * @param data the copy's data directory
 * @param backup the label of the backup that the restore started from
 * @param timeline the timeline whose WAL was replayed
 * @param newest the commit time of the last replayed transaction, or null if the copy has only the
 *     backup's transactions
 * @param heartbeat the time of the newest health-monitor heartbeat in the copy, or null if there is
 *     none
 * @param superuser the bootstrap superuser
 * @param pgCtl the {@code pg_ctl} program of the copy's PostgreSQL version
 */
public record Restored(
        Path data,
        String backup,
        int timeline,
        @Nullable Instant newest,
        @Nullable Instant heartbeat,
        Duration took,
        String superuser,
        String pgCtl) {

    /** Returns the shell command with which the user can start the copy. */
    public String startCommand() {
        return "%s%s -D %s -l %3$s/log -w start"
                .formatted(
                        CopyOwner.isRoot() ? "runuser -u " + CopyOwner.NAME + " -- " : "",
                        pgCtl,
                        data);
    }
}

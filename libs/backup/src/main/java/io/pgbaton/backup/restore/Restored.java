package io.pgbaton.backup.restore;

import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.cluster.domain.restore.RestoreResult;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
 * @param deviations how the restore differed from its plan, and why
 */
public record Restored(
        Path data,
        String backup,
        int timeline,
        @Nullable Instant newest,
        @Nullable Instant heartbeat,
        Duration took,
        String superuser,
        String pgCtl,
        List<String> deviations) {

    Restored with(List<String> reported, Duration total) {
        return new Restored(
                data,
                backup,
                timeline,
                newest,
                heartbeat,
                total,
                superuser,
                pgCtl,
                List.copyOf(reported));
    }

    /** Returns what was restored, with the database's system identifier if the caller needs it. */
    public RestoreResult result(@Nullable String system) {
        return new RestoreResult(backup, timeline, newest, system, deviations);
    }

    /** Returns the shell command with which the user can start the copy. */
    public String startCommand() {
        return "%s%s -D %s -l %3$s/log -w start"
                .formatted(
                        CopyOwner.isRoot() ? "runuser -u " + CopyOwner.NAME + " -- " : "",
                        pgCtl,
                        data);
    }
}

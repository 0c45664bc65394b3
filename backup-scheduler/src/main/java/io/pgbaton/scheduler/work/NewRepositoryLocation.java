package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the cluster has no full backup in its repository location yet, for example after a
 * major upgrade. Reports this only until a backup starts; if that backup fails, it is retried like
 * any other.
 */
final class NewRepositoryLocation {

    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final Function<Backup, BackupTool> tools;
    private final InstantSource clock;
    private final boolean immediate;
    private final BooleanSupplier backedUp;
    private @Nullable Backup known;
    private boolean bare;
    private Instant next = Instant.MIN;

    /**
     * Creates the detector.
     *
     * @param tools creates the backup tool that reads a repository from this host
     * @param immediate whether every location is checked, and not only one that a major upgrade has
     *     moved the cluster to
     * @param backedUp whether etcd records a successful backup; a cluster that was recreated from
     *     its own backups has none
     */
    NewRepositoryLocation(
            Function<Backup, BackupTool> tools,
            InstantSource clock,
            boolean immediate,
            BooleanSupplier backedUp) {
        this.tools = tools;
        this.clock = clock;
        this.immediate = immediate;
        this.backedUp = backedUp;
    }

    /** Returns whether a full backup is due now, regardless of the schedule. */
    boolean needsFirstBackup(Backup backup, @Nullable Versioned<MajorUpgrade> request) {
        if (!immediate && (request == null || !request.value().moved())) {
            return false;
        }
        if (!backup.equals(known) && !clock.instant().isBefore(next)) {
            checkForBackups(backup);
        }
        return bare && backup.equals(known);
    }

    /** Records that a backup has started at the new location. */
    void markBackupStarted() {
        bare = false;
    }

    private void checkForBackups(Backup backup) {
        try {
            bare =
                    tools.apply(backup).list().stream().noneMatch(TakenBackup::full)
                            || (immediate && !backedUp.getAsBoolean());
            known = backup;
        } catch (BackupException e) {
            // ArchiveWatch reports an unreadable repository.
            next = clock.instant().plus(RETRY_INTERVAL);
        }
    }
}

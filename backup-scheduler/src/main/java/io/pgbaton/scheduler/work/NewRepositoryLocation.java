package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.BackupTool;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a major upgrade has moved the cluster to a repository location that has no full
 * backup yet. Reports this only until a backup starts; if that backup fails, it is retried like any
 * other.
 */
final class NewRepositoryLocation {

    private static final Duration AGAIN = Duration.ofMinutes(1);

    private final Function<Backup, BackupTool> tools;
    private final InstantSource clock;
    private @Nullable Backup known;
    private boolean bare;
    private Instant next = Instant.MIN;

    /**
     * Creates the detector.
     *
     * @param tools creates the backup tool that reads a repository from this host
     */
    NewRepositoryLocation(Function<Backup, BackupTool> tools, InstantSource clock) {
        this.tools = tools;
        this.clock = clock;
    }

    /**
     * Returns whether a major upgrade has moved the cluster to a location that still needs its
     * first full backup.
     */
    boolean needsFirstBackup(Backup backup, @Nullable Versioned<MajorUpgrade> order) {
        if (order == null || !order.value().moved()) {
            return false;
        }
        if (!backup.equals(known) && !clock.instant().isBefore(next)) {
            look(backup);
        }
        return bare && backup.equals(known);
    }

    /** Records that a backup has started at the new location. */
    void markBackupStarted() {
        bare = false;
    }

    private void look(Backup backup) {
        try {
            bare = tools.apply(backup).list().stream().noneMatch(TakenBackup::full);
            known = backup;
        } catch (BackupException e) {
            // ArchiveWatch reports an unreadable repository.
            next = clock.instant().plus(AGAIN);
        }
    }
}

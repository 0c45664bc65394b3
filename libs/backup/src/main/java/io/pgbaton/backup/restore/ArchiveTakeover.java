package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Checks that no cluster writes to an archive that a restored cluster is about to continue. Two
 * clusters in one archive would make later restores follow the wrong one.
 *
 * @param planned the archive when the restore was planned
 * @param sleep waits, and returns false if it was interrupted
 */
record ArchiveTakeover(
        BackupTool tool, ArchiveListing planned, InstantSource clock, Predicate<Duration> sleep) {

    /**
     * A running cluster archives at least every five minutes, because of its heartbeats and {@code
     * archive_timeout}.
     */
    static final Duration QUIET_PERIOD = Duration.ofSeconds(390);

    ArchiveTakeover(BackupTool tool, ArchiveListing planned) {
        this(tool, planned, InstantSource.system(), Wait::sleep);
    }

    /**
     * Waits until the archive's newest file is older than {@link #QUIET_PERIOD}.
     *
     * @throws BackupException if the archive receives a file meanwhile
     */
    void awaitQuiet(Consumer<String> progress) {
        Duration age =
                Duration.between(planned.lastArchived().orElse(Instant.EPOCH), clock.instant());
        if (age.compareTo(QUIET_PERIOD) >= 0) {
            return;
        }
        Duration rest = age.isNegative() ? QUIET_PERIOD : QUIET_PERIOD.minus(age);
        progress.accept(
                "waiting %d s to verify that no other cluster archives into the repository"
                        .formatted(rest.toSeconds()));
        if (!sleep.test(rest)) {
            throw new BackupException("the restore was interrupted");
        }
        requireUnchanged();
    }

    /** Throws if the archive has received a file since the restore was planned. */
    void requireUnchanged() {
        Instant last = ArchiveListing.read(tool).lastArchived().orElse(Instant.EPOCH);
        if (last.isAfter(planned.lastArchived().orElse(Instant.EPOCH))) {
            throw new BackupException(
                    "the repository is still in use: another cluster archived WAL into it at %s; shut that cluster down, or restore a copy that does not use this repository for its own backups"
                            .formatted(last));
        }
    }
}

package io.pgbaton.backup.tool;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.UnreachableTarget;
import io.pgbaton.backup.UsableBackups;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A cluster together with the backup configuration from its cluster file.
 *
 * @param backup the spec's backup section, never null
 */
public record DeclaredBackup(ClusterSpec spec, Backup backup) {

    /**
     * Reads a cluster's backup configuration from etcd.
     *
     * @throws BackupException if the cluster file has no backup section
     */
    public static DeclaredBackup of(Store store, String cluster) {
        ClusterSpec spec =
                DeclaredFile.of(store, cluster)
                        .read()
                        .orElseThrow(() ->
                                new BackupException(
                                        "no cluster file has been applied for cluster "
                                                + cluster
                                                + "; run pgbaton apply"));
        Backup backup = spec.backup();
        if (backup == null) {
            throw new BackupException(
                    "backups are not configured for cluster "
                            + cluster
                            + "; add spec.backup to the cluster file, then run pgbaton apply (docs/operate/backups.md)");
        }
        return new DeclaredBackup(spec, backup);
    }

    /**
     * Returns the backup configuration of a cluster file.
     *
     * @throws BackupException if it has no backup section
     */
    public static DeclaredBackup of(ClusterSpec spec, Path file) {
        Backup backup = spec.backup();
        if (backup == null) {
            throw new BackupException(
                    file + " has no spec.backup; add the repository to restore from");
        }
        return new DeclaredBackup(spec, backup);
    }

    /**
     * Returns the backup configuration from before the latest major upgrade; the old version's
     * backups stay in their location. Returns empty if no upgrade has moved the cluster, or if no
     * backups were configured before it.
     */
    public static Optional<DeclaredBackup> beforeLastUpgrade(Store store, String cluster) {
        return store.get(Key.majorUpgrade(cluster))
                .map(Versioned::value)
                .filter(MajorUpgrade::moved)
                .map(upgrade -> ClusterSpecReader.readStored(upgrade.file()))
                .flatMap(spec ->
                        Optional.ofNullable(spec.backup())
                                .map(backup -> new DeclaredBackup(spec, backup)));
    }

    /**
     * Returns whether a backup had completed by the given time, so that the time can be a recovery
     * target.
     *
     * @throws BackupException if the repository cannot be read from this host
     */
    public boolean canRecoverTo(Instant moment) {
        BackupTool tool = BackupTool.of(backup);
        tool.check();
        try {
            return !UsableBackups.before(tool.list(), moment).isEmpty();
        } catch (UnreachableTarget e) {
            return false;
        }
    }
}

package io.pgbaton.backup.tool;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DamagedFile;
import io.pgbaton.backup.DamagedPages;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.StandbyBackupException;
import io.pgbaton.backup.StandbyServer;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.spec.Backup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A backup tool (pgBackRest or WAL-G) that takes and restores a cluster's backups on this host.
 * Every method throws {@link BackupException} if the tool fails.
 */
public interface BackupTool {

    /** Returns the tool that the cluster file specifies. */
    static BackupTool of(Backup backup) {
        return switch (backup.engine()) {
            case PGBACKREST -> new PgBackRest(backup);
            case WAL_G -> new WalG(backup);
        };
    }

    /**
     * Returns one tool for each configured repository, in order. Each repository gets its own
     * backups, and the nodes archive WAL to all of them.
     */
    default List<BackupTool> repositories() {
        return List.of(this);
    }

    /**
     * Returns the name that distinguishes this repository from the others in the configuration, or
     * an empty string if it is the only one.
     */
    default String repository() {
        return "";
    }

    /** Returns the program that the nodes' {@code archive_command} must run. */
    String program();

    /**
     * Checks that the tool is installed and configured on this host. The exception names what is
     * missing.
     */
    void check();

    /**
     * Prepares the repository to receive this cluster's WAL, if the tool requires that and it has
     * not been done.
     */
    void prepare(PrimaryServer primary);

    /**
     * Prepares the repository to receive the WAL of a new database. The location may still hold WAL
     * from a major upgrade that was rolled back. Without a backup that WAL is useless, and does not
     * prevent reusing the location.
     */
    default void prepareForNewDatabase(PrimaryServer primary) {
        prepare(primary);
    }

    /**
     * Takes a backup, and returns once the WAL that it needs is also in the repository. Does not
     * expire older backups.
     *
     * @param standby the standby whose files are copied, or null to copy the primary's
     * @param incremental whether to store only the changes since the newest backup, which must be
     *     usable as a base
     * @throws DamagedPages if the tool finds damaged pages and therefore keeps no backup
     * @throws StandbyBackupException if the backup cannot start on the standby
     */
    void takeBackup(PrimaryServer primary, @Nullable StandbyServer standby, boolean incremental);

    /** Deletes all backups and WAL that are older than the given full backup. */
    void removeBefore(TakenBackup oldest);

    /** Returns the backups in the repository, oldest first. */
    List<TakenBackup> list();

    /** Returns the files of a backup that contain damaged pages. */
    List<String> damagedFiles(TakenBackup backup);

    /** Returns the OIDs of the tablespaces in a backup. */
    Set<String> tablespaces(TakenBackup backup);

    /**
     * Returns the system identifier of the database that the backups are of, or empty if there is
     * no backup.
     */
    Optional<String> systemIdentifier();

    /**
     * Passes each WAL segment and history file to the consumer, in no particular order, without
     * keeping the listing in memory.
     */
    void listArchive(Consumer<ArchivedFile> each);

    /** Returns the content of a timeline history file. */
    String readHistory(ArchivedFile file);

    /**
     * Reads a WAL segment completely, and returns whether it is intact.
     *
     * @throws BackupException if that cannot be determined
     */
    boolean verifySegment(ArchivedFile file);

    /**
     * Restores a backup's files into a data directory. Writes nothing outside the given
     * directories.
     *
     * @param tablespaces the directory that receives the tablespaces, each in its own subdirectory
     * @param again whether the directory contains an earlier complete or partial copy, which is
     *     replaced
     */
    void restore(String label, Path data, Path tablespaces, boolean again);

    /**
     * Fetches a WAL segment or a timeline history file from the repository.
     *
     * @param data the data directory of the restored copy
     * @return whether the repository has the file
     * @throws DamagedFile if the file exists but is damaged
     */
    boolean fetch(String file, Path data, Path to);
}

package io.pgbaton.backup.tool;

import io.pgbaton.backup.BackupException;
import io.pgbaton.cluster.spec.Backup;
import java.nio.file.Files;

/** Checks for the backup tool's configuration file, which specifies the repository's location. */
final class RepositoryFile {

    private RepositoryFile() {}

    /**
     * Checks that the backup tool's configuration file is readable on this host.
     *
     * @throws BackupException if it is not
     */
    static void require(Backup backup) {
        if (!Files.isReadable(backup.repository())) {
            throw new BackupException(
                    backup.repository()
                            + " (spec.backup.repository) cannot be read on this host; install the backup tool's configuration"
                            + " file there, with the same repository as on the nodes");
        }
    }
}

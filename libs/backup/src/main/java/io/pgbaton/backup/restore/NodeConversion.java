package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.RestoreMarkerFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts a restored copy into the data directory of a cluster node. */
public final class NodeConversion {

    private NodeConversion() {}

    /**
     * Restores the cluster's configuration and deletes the restore's own files. Also marks the new
     * timeline's history file for archiving, because the repository does not have it yet.
     */
    public static void convert(Path data) {
        new CopySettings(data).restoreClusterSettings();
        try {
            RestoreMarkerFile.remove(data);
            Files.deleteIfExists(data.resolve(CopyLog.NAME));
            Files.deleteIfExists(data.resolve(WalSupply.NAME));
            archiveHistory(data.resolve("pg_wal"));
        } catch (IOException e) {
            throw new BackupException("cannot write to " + data + ": " + e.getMessage(), e);
        }
    }

    private static void archiveHistory(Path log) throws IOException {
        Optional<String> newest;
        try (Stream<Path> files = Files.list(log)) {
            newest =
                    files.map(file -> String.valueOf(file.getFileName()))
                            .filter(name -> name.endsWith(".history"))
                            .max(Comparator.naturalOrder());
        }
        if (newest.isPresent()) {
            Path status = Files.createDirectories(log.resolve("archive_status"));
            Files.write(status.resolve(newest.get() + ".ready"), new byte[0]);
        }
    }
}

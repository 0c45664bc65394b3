package io.pgbaton.node;

import java.nio.file.Path;
import java.util.List;

/**
 * Deletes a node's data. The data is moved aside first, so that no server can start on a part of
 * it.
 */
final class DataDeletion {

    private final DataDirectory directory;
    private final WorkingPaths paths;

    DataDeletion(DataDirectory directory) {
        this.directory = directory;
        this.paths = directory.paths();
    }

    /**
     * Deletes the data directory, the working directories next to it, and the previous data. The
     * copies that {@link WorkingPaths#divergedCopy} and {@link DataReplacement#archivePreviousData}
     * name are not deleted.
     */
    void deleteDataAndWorkingDirectories() {
        directory.requireStopped();
        directory.working().moveAside();
        for (Path dir :
                List.of(
                        paths.work(),
                        paths.previousData(),
                        paths.staging(),
                        paths.upgradeOutput(),
                        paths.ownFiles())) {
            DataFiles.deleteRecursively(dir);
        }
    }

    /**
     * Deletes the data to make space for its replacement. The node's own files, settings and
     * promise are kept.
     */
    void deleteDataKeepingOwnFiles() {
        directory.working().moveAside();
        DataFiles.deleteRecursively(paths.work());
    }
}

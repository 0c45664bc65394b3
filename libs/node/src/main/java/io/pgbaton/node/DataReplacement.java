package io.pgbaton.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Replaces a node's data with a copy that was created in the staging directory, and keeps the
 * previous data so that the replacement can be undone.
 */
final class DataReplacement {

    private final DataDirectory directory;
    private final WorkingPaths paths;

    DataReplacement(DataDirectory directory) {
        this.directory = directory;
        this.paths = directory.paths();
    }

    /**
     * Deletes the staging directory and returns its path. A new copy is created there while the
     * existing data stays untouched.
     */
    Path clearStagingDirectory() {
        DataFiles.deleteRecursively(paths.staging());
        return paths.staging();
    }

    /**
     * Deletes the directory for the output of {@code pg_upgrade} and returns its path. Creating
     * that output consumes the staged copy.
     */
    Path clearUpgradeOutputDirectory() {
        DataFiles.deleteRecursively(paths.upgradeOutput());
        return paths.upgradeOutput();
    }

    /**
     * Deletes the staged copy and renames the directory {@link WorkingPaths#upgradeOutput} to take
     * its place.
     */
    void replaceStagingWithUpgradeOutput() {
        DataFiles.deleteRecursively(paths.staging());
        try {
            Files.move(paths.upgradeOutput(), paths.staging(), StandardCopyOption.ATOMIC_MOVE);
            DataFiles.sync(directory.parent());
        } catch (IOException e) {
            throw DataFiles.failure("rename", paths.upgradeOutput(), e);
        }
    }

    /** Returns the free space for a copy next to the data directory, in bytes. */
    long freeBytes() {
        return directory.parent().toFile().getUsableSpace();
    }

    /**
     * Renames an existing {@link WorkingPaths#previousData} directory with a numeric suffix, so
     * that it survives the next replacement.
     */
    void archivePreviousData() {
        for (int i = 1; Files.exists(paths.previousData()); i++) {
            Path free =
                    paths.previousData()
                            .resolveSibling(paths.previousData().getFileName() + "-" + i);
            if (!Files.exists(free)) {
                try {
                    Files.move(paths.previousData(), free, StandardCopyOption.ATOMIC_MOVE);
                } catch (IOException e) {
                    throw DataFiles.failure("rename", paths.previousData(), e);
                }
            }
        }
    }

    /**
     * Replaces the data with the completed staged copy, which is left in {@link WorkingPaths#work}
     * until it is moved into place. The old data is kept in {@link WorkingPaths#previousData},
     * because it may be the last copy of acknowledged commits. If an earlier run's data is already
     * there, that is kept, and the replaced data is deleted.
     */
    void replaceWithStagedCopy() {
        directory.working().moveAside();
        try {
            if (Files.exists(paths.previousData())) {
                DataFiles.deleteRecursively(paths.work());
            } else if (Files.exists(paths.work())) {
                Files.move(paths.work(), paths.previousData(), StandardCopyOption.ATOMIC_MOVE);
                DataFiles.sync(directory.parent());
            }
            Files.move(paths.staging(), paths.work(), StandardCopyOption.ATOMIC_MOVE);
            DataFiles.sync(directory.parent());
        } catch (IOException e) {
            throw DataFiles.failure("replace", directory.data(), e);
        }
    }

    /**
     * Returns whether {@link #replaceWithStagedCopy} was interrupted: the old data is in {@link
     * WorkingPaths#previousData}, and no data directory is in place.
     */
    boolean wasInterrupted() {
        return paths.relocation().isMovedAside() && Files.exists(paths.previousData());
    }

    /**
     * Moves the old data from {@link WorkingPaths#previousData} back into place, and deletes the
     * copy that had replaced it.
     *
     * @throws PreparationException if the old data was deleted
     */
    void restorePreviousData() {
        if (!Files.exists(paths.previousData())) {
            throw new PreparationException(
                    "the node's old data was deleted, so the restore cannot be undone; run a new restore");
        }
        try {
            if (!paths.relocation().isMovedAside()) {
                paths.relocation().moveAside(clearStagingDirectory());
            }
            for (Path replaced : List.of(paths.staging(), paths.work())) {
                if (Files.exists(replaced)) {
                    OwnFiles.moveLargeFiles(replaced, paths.previousData());
                }
            }
            OwnFiles.restore(paths.ownFiles(), paths.previousData());
            DataFiles.sync(paths.previousData());
            paths.relocation().moveBack(paths.previousData());
        } catch (IOException e) {
            throw DataFiles.failure("move back", paths.previousData(), e);
        }
        DataFiles.deleteRecursively(paths.work());
        DataFiles.deleteRecursively(paths.ownFiles());
        DataFiles.deleteRecursively(paths.staging());
    }
}

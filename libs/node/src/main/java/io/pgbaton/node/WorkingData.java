package io.pgbaton.node;

import io.pgbaton.cluster.domain.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * Moves a node's data aside to {@link WorkingPaths#work} while it is modified, and back into place
 * afterwards.
 *
 * <p>A rewind or base backup brings the source's settings, including its promise, and removes
 * {@code standby.signal}, so a half-finished directory would start as a second primary [T11].
 * Meanwhile the node's promise and configuration files are saved in a separate directory (I12).
 */
final class WorkingData {

    private static final String VOLUMES = "pgsql_tmp_volumes";

    private final DataDirectory directory;
    private final WorkingPaths paths;

    WorkingData(DataDirectory directory) {
        this.directory = directory;
        this.paths = directory.paths();
    }

    /**
     * Saves the node's own files, settings and volume paths, then moves the data directory to
     * {@link WorkingPaths#work}.
     *
     * @throws PreparationException if a server has been started on it in the meantime
     */
    void moveAside() {
        try {
            if (paths.relocation().isMovedAside()) {
                paths.relocation().gather(paths.work());
                if (Files.exists(paths.work())) {
                    OwnFiles.moveLargeFiles(paths.work(), paths.ownFiles());
                }
                return;
            }
            directory.requireStopped();
            Volumes volumes = Volumes.of(directory.data());
            volumes.requireUnusedByOtherServers(directory.data());
            Files.createDirectories(paths.ownFiles());
            OwnFiles.copySmallFiles(directory.data(), paths.ownFiles());
            if (Files.exists(directory.data().resolve(DataFiles.AUTO_CONF))) {
                DataFiles.writeAndSync(
                        paths.ownFiles().resolve(DataFiles.AUTO_CONF),
                        Files.readAllBytes(directory.data().resolve(DataFiles.AUTO_CONF)));
            }
            volumes.write(paths.ownFiles().resolve(VOLUMES));
            DataFiles.sync(paths.ownFiles());
            paths.relocation().moveAside(paths.work());
            OwnFiles.moveLargeFiles(paths.work(), paths.ownFiles());
        } catch (IOException e) {
            throw DataFiles.failure("move aside", directory.data(), e);
        }
    }

    /**
     * Moves the data from {@link WorkingPaths#work} back into place as a standby. It gets the
     * node's own files and settings, the higher of the node's and the source's promise, the given
     * settings, and {@code standby.signal}.
     */
    void moveIntoPlace(List<AutoConf.Setting> settings) {
        moveIntoPlace(settings, true, Promise.NONE);
    }

    /**
     * Moves the data from {@link WorkingPaths#work} back into place as a standby or a primary, with
     * the node's own files and settings and the given settings.
     *
     * @param least the minimum promise to write, even if the node's and the source's are lower
     */
    void moveIntoPlace(List<AutoConf.Setting> settings, boolean standby, Promise least) {
        try {
            AutoConf conf = DataFiles.readAutoConf(paths.work());
            if (Files.exists(paths.ownFiles().resolve(DataFiles.AUTO_CONF))) {
                conf = DataFiles.readAutoConf(paths.ownFiles()).standbyOf(conf);
            }
            Promise promise =
                    DataFiles.readPromise(paths.work())
                            .max(DataFiles.readPromise(paths.ownFiles()))
                            .max(least);
            conf.set(Promise.SETTING, promise.toString());
            for (AutoConf.Setting setting : settings) {
                conf.setText(setting.name(), setting.value());
            }
            OwnFiles.restore(paths.ownFiles(), paths.work());
            DataFiles.writeAndSync(paths.work().resolve(DataFiles.AUTO_CONF), conf.content());
            if (standby) {
                DataFiles.writeAndSync(paths.work().resolve("standby.signal"), new byte[0]);
            }
            DataFiles.sync(paths.work());
            paths.relocation().moveBack(paths.work());
            DataFiles.deleteRecursively(paths.ownFiles());
        } catch (IOException e) {
            throw DataFiles.failure("move back", directory.data(), e);
        }
    }

    /** Removes the node's own files from the data that was moved aside. They stay saved. */
    void removeOwnFiles() {
        try {
            if (Files.exists(paths.work())) {
                OwnFiles.remove(paths.work(), paths.ownFiles());
            }
        } catch (IOException e) {
            throw DataFiles.failure("remove the node's own files from", paths.work(), e);
        }
    }

    /** Undoes {@link #removeOwnFiles}. */
    void restoreOwnFiles() {
        try {
            OwnFiles.restore(paths.ownFiles(), paths.work());
        } catch (IOException e) {
            throw DataFiles.failure("restore the node's own files in", paths.work(), e);
        }
    }

    /** Returns the external tablespace and WAL directories that {@link #moveAside} recorded. */
    Volumes volumes() {
        return Volumes.read(paths.ownFiles().resolve(VOLUMES));
    }

    /**
     * Returns the promise of the data in {@link WorkingPaths#work}, such as a copy that is not in
     * place yet.
     */
    Promise promise() {
        return DataFiles.readPromise(paths.work());
    }
}

package io.pgbaton.node;

import io.pgbaton.backup.host.RestoreMarkerFile;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A node's data directory: its state and its lock. The data is moved, replaced and deleted through
 * {@link #working}, {@link #replacement} and {@link #deletion}.
 */
final class DataDirectory {

    private final Path data;
    private final Path parent;
    private final WorkingPaths paths;

    DataDirectory(Path data) {
        this(data, DataRelocation.of(data.toAbsolutePath().normalize()));
    }

    DataDirectory(Path data, DataRelocation relocation) {
        this.data = data.toAbsolutePath().normalize();
        Path above = this.data.getParent();
        if (above == null) {
            throw new PreparationException(data + " is not a data directory; correct --data");
        }
        this.parent = above;
        this.paths = new WorkingPaths(relocation);
    }

    /** Returns the path at which the server expects its data directory. */
    Path data() {
        return data;
    }

    /** Returns the directory that contains the data directory. */
    Path parent() {
        return parent;
    }

    WorkingPaths paths() {
        return paths;
    }

    WorkingData working() {
        return new WorkingData(this);
    }

    DataReplacement replacement() {
        return new DataReplacement(this);
    }

    DataDeletion deletion() {
        return new DataDeletion(this);
    }

    /**
     * Removes the mark of a restored copy, so that {@code restore --to} can no longer overwrite
     * this directory, which now belongs to a node.
     */
    void removeCopyMark() {
        try {
            RestoreMarkerFile.remove(data);
        } catch (IOException e) {
            throw new PreparationException("cannot write to " + data + ": " + e.getMessage());
        }
    }

    /**
     * Checks that the path is a PostgreSQL data directory, or an empty or missing directory that
     * can become one. Its contents may be replaced, so they must be PostgreSQL's.
     *
     * @throws PreparationException if the path is anything else
     */
    void check() {
        if (!Files.isDirectory(parent)) {
            throw new PreparationException(
                    data
                            + " cannot be created: "
                            + parent
                            + " is not a directory; create it for the user that runs PostgreSQL, or correct"
                            + " --data");
        }
        if (!Files.exists(data) || wasInterrupted() || new FirstCopy(data).wasInterrupted()) {
            return;
        }
        try (Stream<Path> files = Files.list(data)) {
            if (!Files.exists(data.resolve("PG_VERSION"))
                    && files.anyMatch(file -> !DataRelocation.isForeignEntry(file))) {
                throw new PreparationException(
                        data
                                + " contains files but no PG_VERSION, so it is not a data directory; correct"
                                + " --data, or empty it for a base backup");
            }
        } catch (NotDirectoryException e) {
            throw new PreparationException(data + " is not a directory; correct --data", e);
        } catch (IOException e) {
            throw DataFiles.failure("read", data, e);
        }
    }

    /**
     * Takes the data directory's lock, or returns empty if another run holds it. Two concurrent
     * runs, such as a supervisor's and that of {@code restart.command}, would move each other's
     * data away.
     */
    Optional<DataDirectoryLock> lock() {
        return DataDirectoryLock.take(paths.lockFile());
    }

    /**
     * Runs the action while holding the data directory's lock.
     *
     * @param report receives a message if another run holds the lock
     * @return the action's result; false if another run holds the lock
     */
    boolean withLock(Consumer<String> report, BooleanSupplier action) {
        Optional<DataDirectoryLock> lock = lock();
        if (lock.isEmpty()) {
            report.accept("is waiting: another run of node prepare is using its data directory");
            return false;
        }
        try (DataDirectoryLock _ = lock.get()) {
            return action.getAsBoolean();
        }
    }

    /**
     * Checks that no server is running on the data directory.
     *
     * @throws PreparationException if one is running
     */
    void requireStopped() {
        if (running()) {
            throw new PreparationException("a server is running on " + data + "; stop it first");
        }
    }

    /** Returns whether an earlier run was interrupted while the data directory was moved aside. */
    boolean wasInterrupted() {
        return paths.relocation().isMovedAside()
                && (Files.exists(paths.work()) || Files.exists(paths.ownFiles()));
    }

    /**
     * Returns the error message for an interrupted run, which lists the directories that contain
     * data.
     */
    String interruptedRunMessage() {
        List<String> there =
                Stream.of(paths.work(), paths.previousData(), paths.staging())
                        .filter(Files::exists)
                        .map(Path::toString)
                        .toList();
        String problem =
                data
                        + " is missing, because an earlier run was interrupted; the data is in "
                        + there;
        return problem
                + ". Do not start a server on any of these; run the command again once the cluster has a primary (a sealed epoch)";
    }

    /** Returns whether the data directory has {@code standby.signal}. */
    boolean isStandby() {
        return Files.exists(data.resolve("standby.signal"));
    }

    /** Creates {@code standby.signal}, so that the server starts as a standby. */
    void createStandbySignal() throws IOException {
        DataFiles.writeAndSync(data.resolve("standby.signal"), new byte[0]);
        DataFiles.sync(data);
    }

    /**
     * Returns whether the data has a replication slot of this epoch. A base backup copies settings
     * but no slots (PostgreSQL manual, "Making a Base Backup").
     */
    boolean hasSlotsOf(Epoch epoch) {
        String prefix = SlotNames.prefix(epoch);
        Path slots = data.resolve("pg_replslot");
        try (Stream<Path> entries = Files.list(slots)) {
            return entries.anyMatch(slot -> String.valueOf(slot.getFileName()).startsWith(prefix));
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw DataFiles.failure("read", slots, e);
        }
    }

    /** Returns whether there is neither a database nor an interrupted run to resume. */
    boolean empty() {
        return !wasInterrupted() && !Files.exists(data.resolve("PG_VERSION"));
    }

    /**
     * Returns whether the process named in {@code postmaster.pid} is running on this data
     * directory.
     */
    boolean running() {
        try {
            String pid =
                    Files.readAllLines(data.resolve("postmaster.pid")).stream()
                            .findFirst()
                            .orElse("");
            return ProcessHandle.of(Long.parseLong(pid.strip()))
                    .filter(ProcessHandle::isAlive)
                    .filter(process -> isWorkingDirectoryOf(process.pid()))
                    .isPresent();
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }

    /**
     * Returns whether a process has the data directory as its working directory, as a postmaster
     * does. Process IDs are reused, in a container at every start, so an unrelated process may have
     * the ID that a killed server left behind.
     */
    private boolean isWorkingDirectoryOf(long pid) {
        Path directory = Path.of("/proc", Long.toString(pid), "cwd");
        try {
            return Files.isSameFile(directory, data);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            // The process belongs to another user and cannot be inspected, so assume that it is a
            // server.
            return true;
        }
    }

    /**
     * Returns the higher of the promise in the data directory and the one that an earlier run
     * saved.
     */
    Promise promise() {
        Promise promise = Promise.NONE;
        for (Path directory : List.of(data, paths.ownFiles())) {
            promise = promise.max(DataFiles.readPromise(directory));
        }
        return promise;
    }

    /**
     * Returns the ID of the restore request that produced this data or the data that it was cloned
     * from; an empty string if there is none.
     */
    String restoreId() {
        return Objects.requireNonNullElse(
                DataFiles.readAutoConf(data).get(Restoration.SETTING), "");
    }

    /**
     * Returns the ID of the major upgrade that produced this data or the data that it was cloned
     * from; an empty string if there is none.
     */
    String upgradeId() {
        return Objects.requireNonNullElse(
                DataFiles.readAutoConf(data).get(MajorUpgrade.SETTING), "");
    }
}

package io.pgbaton.cli.node;

import io.pgbaton.backup.CopyMark;
import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Restoration;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A node's data directory, with the operations that replace, restore or delete it.
 *
 * <p>The directory is moved aside while it is modified. A rewind or base backup brings the source's
 * settings, including its promise, and removes {@code standby.signal}, so a half-finished directory
 * would start as a second primary [T11]. Meanwhile the node's promise and configuration files are
 * saved in a separate directory (I12).
 */
final class DataDirectory {

    private static final String AUTO_CONF = "postgresql.auto.conf";
    private static final String VOLUMES = "pgsql_tmp_volumes";

    private final Path data;
    private final Path parent;
    private final DataRelocation relocation;
    private final Path work;
    private final Path kept;
    private final Path copy;
    private final Path before;
    private final Path made;

    DataDirectory(Path data) {
        this(data, DataRelocation.of(data.toAbsolutePath().normalize()));
    }

    DataDirectory(Path data, DataRelocation relocation) {
        this.data = data.toAbsolutePath().normalize();
        Path above = this.data.getParent();
        if (above == null) {
            throw new Trouble(data + " is not a data directory; correct --data");
        }
        this.parent = above;
        this.relocation = relocation;
        this.work = relocation.of("work");
        this.kept = relocation.of("kept");
        this.copy = relocation.of("copy");
        this.before = relocation.of("before");
        this.made = relocation.of("made");
    }

    /**
     * Removes the mark of a restored copy, so that {@code restore --to} can no longer overwrite
     * this directory, which now belongs to a node.
     */
    void claim() {
        try {
            CopyMark.remove(data);
        } catch (IOException e) {
            throw new Trouble("cannot write to " + data + ": " + e.getMessage());
        }
    }

    /**
     * Checks that the path is a PostgreSQL data directory, or an empty or missing directory that
     * can become one. Its contents may be replaced, so they must be PostgreSQL's.
     *
     * @throws Trouble if the path is anything else
     */
    void check() {
        if (!Files.isDirectory(parent)) {
            throw new Trouble(
                    data
                            + " cannot be created: "
                            + parent
                            + " is not a directory; create it for the user that runs PostgreSQL, or correct"
                            + " --data");
        }
        if (!Files.exists(data) || halfDone() || new FirstCopy(data).interrupted()) {
            return;
        }
        try (Stream<Path> files = Files.list(data)) {
            if (!Files.exists(data.resolve("PG_VERSION"))
                    && files.anyMatch(file -> !DataRelocation.beside(file))) {
                throw new Trouble(
                        data
                                + " contains files but no PG_VERSION, so it is not a data directory; correct"
                                + " --data, or empty it for a base backup");
            }
        } catch (NotDirectoryException e) {
            throw new Trouble(data + " is not a directory; correct --data", e);
        } catch (IOException e) {
            throw failure("read", data, e);
        }
    }

    /**
     * Takes the data directory's lock, or returns empty if another run holds it. Two concurrent
     * runs, such as a supervisor's and that of {@code restart.command}, would move each other's
     * data away.
     */
    Optional<DataDirectoryLock> lock() {
        return DataDirectoryLock.take(relocation.of("lock"));
    }

    /**
     * Runs the action while holding the data directory's lock.
     *
     * @param tell receives a message if another run holds the lock
     * @return the action's result; false if another run holds the lock
     */
    boolean alone(Consumer<String> tell, BooleanSupplier work) {
        Optional<DataDirectoryLock> lock = lock();
        if (lock.isEmpty()) {
            tell.accept("is waiting: another run of node prepare is using its data directory");
            return false;
        }
        try (DataDirectoryLock _ = lock.get()) {
            return work.getAsBoolean();
        }
    }

    /**
     * Checks that no server is running on the data directory.
     *
     * @throws Trouble if one is running
     */
    void requireStopped() {
        if (running()) {
            throw new Trouble("a server is running on " + data + "; stop it first");
        }
    }

    /** Returns the path at which the server expects its data directory. */
    Path data() {
        return data;
    }

    /** Returns the external tablespace and WAL directories that {@link #takeAway} recorded. */
    Volumes volumes() {
        return Volumes.read(kept.resolve(VOLUMES));
    }

    /** Returns the path to which the data directory is moved while it is modified. */
    Path work() {
        return work;
    }

    /**
     * Deletes the staging directory and returns its path. A new copy is created there while the
     * existing data stays untouched.
     */
    Path copy() {
        delete(copy);
        return copy;
    }

    /**
     * Deletes the directory for the output of {@code pg_upgrade} and returns its path. Creating
     * that output consumes the staged copy.
     */
    Path made() {
        delete(made);
        return made;
    }

    /** Deletes the staged copy and renames the directory {@link #made} to take its place. */
    void madeOfCopy() {
        delete(copy);
        try {
            Files.move(made, copy, StandardCopyOption.ATOMIC_MOVE);
            sync(parent);
        } catch (IOException e) {
            throw failure("rename", made, e);
        }
    }

    /**
     * Deletes the data directory, the working directories next to it, and {@link #before}. The
     * copies that {@link #keptOf} and {@link #keepEarlier} name are not deleted.
     */
    void remove() {
        requireStopped();
        takeAway();
        for (Path folder : List.of(work, before, copy, made, kept)) {
            delete(folder);
        }
    }

    /**
     * Returns the path for a copy of the data that the node had before it followed this epoch of
     * the other site.
     */
    Path keptOf(Epoch epoch) {
        return relocation.of("kept-" + epoch);
    }

    /** Returns the path at which the old data is kept after a copy has replaced it. */
    Path before() {
        return before;
    }

    /**
     * Replaces the data with the completed staged copy, which is left in {@link #work} until it is
     * put back. The old data is kept in {@link #before}, because it may be the last copy of
     * acknowledged commits. If an earlier run's data is already there, that is kept, and the
     * replaced data is deleted.
     */
    void exchange() {
        takeAway();
        try {
            if (Files.exists(before)) {
                delete(work);
            } else if (Files.exists(work)) {
                Files.move(work, before, StandardCopyOption.ATOMIC_MOVE);
                sync(parent);
            }
            Files.move(copy, work, StandardCopyOption.ATOMIC_MOVE);
            sync(parent);
        } catch (IOException e) {
            throw failure("replace", data, e);
        }
    }

    /**
     * Returns whether an {@link #exchange} was interrupted: the old data is in {@link #before}, and
     * no data directory is in place.
     */
    boolean exchanged() {
        return relocation.away() && Files.exists(before);
    }

    /**
     * Moves the old data from {@link #before} back into place, and deletes the copy that had
     * replaced it.
     *
     * @throws Trouble if the old data was deleted
     */
    void putBefore() {
        if (!Files.exists(before)) {
            throw new Trouble(
                    "the node's old data was deleted, so the restore cannot be undone; run a new restore");
        }
        try {
            if (!relocation.away()) {
                relocation.takeAway(copy());
            }
            for (Path replaced : List.of(copy, work)) {
                if (Files.exists(replaced)) {
                    OwnFiles.move(replaced, before);
                }
            }
            OwnFiles.bringBack(kept, before);
            sync(before);
            relocation.putBack(before);
        } catch (IOException e) {
            throw failure("move back", before, e);
        }
        delete(work);
        delete(kept);
        delete(copy);
    }

    /** Returns the free space for a copy next to the data directory, in bytes. */
    long room() {
        return parent.toFile().getUsableSpace();
    }

    /**
     * Deletes the data to make space for its replacement. The node's own files, settings and
     * promise are kept.
     */
    void discard() {
        takeAway();
        delete(work);
    }

    /**
     * Renames an existing {@link #before} directory with a numeric suffix, so that it survives the
     * next exchange.
     */
    void keepEarlier() {
        for (int i = 1; Files.exists(before); i++) {
            Path free = before.resolveSibling(before.getFileName() + "-" + i);
            if (!Files.exists(free)) {
                try {
                    Files.move(before, free, StandardCopyOption.ATOMIC_MOVE);
                } catch (IOException e) {
                    throw failure("rename", before, e);
                }
            }
        }
    }

    /**
     * Returns the path of the staging directory, without deleting a complete or partial copy that
     * is in it.
     */
    Path begunCopy() {
        return copy;
    }

    /** Deletes a directory recursively, if it exists. */
    static void delete(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw failure("delete", folder, e);
        }
    }

    /** Returns whether an earlier run was interrupted while the data directory was moved aside. */
    boolean halfDone() {
        return relocation.away() && (Files.exists(work) || Files.exists(kept));
    }

    /**
     * Returns the error message for an interrupted run, which lists the directories that contain
     * data.
     */
    String told() {
        List<String> there =
                Stream.of(work, before, copy).filter(Files::exists).map(Path::toString).toList();
        String trouble =
                data
                        + " is missing, because an earlier run was interrupted; the data is in "
                        + there;
        return trouble
                + ". Do not start a server on any of these; run the command again once the cluster has a primary (a sealed epoch)";
    }

    /** Returns whether the data directory has {@code standby.signal}. */
    boolean standby() {
        return Files.exists(data.resolve("standby.signal"));
    }

    /** Creates {@code standby.signal}, so that the server starts as a standby. */
    void signal() throws IOException {
        write(data.resolve("standby.signal"), new byte[0]);
        sync(data);
    }

    /** Returns whether there is neither a database nor an interrupted run to resume. */
    boolean empty() {
        return !halfDone() && !Files.exists(data.resolve("PG_VERSION"));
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
                    .filter(process -> worksHere(process.pid()))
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
    private boolean worksHere(long pid) {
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
        for (Path folder : List.of(data, kept)) {
            promise = promise.max(promiseIn(folder));
        }
        return promise;
    }

    /**
     * Returns the promise of the copy that {@link #exchange} moved to {@link #work}, before it is
     * put back.
     */
    Promise exchangedPromise() {
        return promiseIn(work);
    }

    /**
     * Returns the ID of the restore request that produced this data or the data that it was cloned
     * from; an empty string if there is none.
     */
    String restored() {
        return Objects.requireNonNullElse(autoConf(data).get(Restoration.SETTING), "");
    }

    /**
     * Returns the ID of the major upgrade that produced this data or the data that it was cloned
     * from; an empty string if there is none.
     */
    String upgraded() {
        return Objects.requireNonNullElse(autoConf(data).get(MajorUpgrade.SETTING), "");
    }

    private static Promise promiseIn(Path folder) {
        return Promise.parse(autoConf(folder).get(Promise.SETTING));
    }

    static AutoConf autoConf(Path folder) {
        try {
            return AutoConf.read(folder.resolve(AUTO_CONF));
        } catch (NoSuchFileException e) {
            return AutoConf.parse("");
        } catch (IOException e) {
            throw failure("read", folder.resolve(AUTO_CONF), e);
        }
    }

    /**
     * Saves the node's own files, settings and volume paths, then moves the data directory to
     * {@link #work}.
     *
     * @throws Trouble if a server has been started on it in the meantime
     */
    void takeAway() {
        try {
            if (relocation.away()) {
                relocation.gather(work);
                if (Files.exists(work)) {
                    OwnFiles.move(work, kept);
                }
                return;
            }
            requireStopped();
            Volumes volumes = Volumes.of(data);
            volumes.requireNoOther(data);
            Files.createDirectories(kept);
            OwnFiles.keep(data, kept);
            if (Files.exists(data.resolve(AUTO_CONF))) {
                write(kept.resolve(AUTO_CONF), Files.readAllBytes(data.resolve(AUTO_CONF)));
            }
            volumes.write(kept.resolve(VOLUMES));
            sync(kept);
            relocation.takeAway(work);
            OwnFiles.move(work, kept);
        } catch (IOException e) {
            throw failure("move aside", data, e);
        }
    }

    /**
     * Moves the data from {@link #work} back into place as a standby. It gets the node's own files
     * and settings, the higher of the node's and the source's promise, the given settings, and
     * {@code standby.signal}.
     */
    void putBack(List<Setting> settings) {
        putBack(settings, true, Promise.NONE);
    }

    /**
     * Moves the data from {@link #work} back into place as a standby or a primary, with the node's
     * own files and settings and the given settings.
     *
     * @param least the minimum promise to write, even if the node's and the source's are lower
     */
    void putBack(List<Setting> settings, boolean standby, Promise least) {
        try {
            AutoConf conf = autoConf(work);
            if (Files.exists(kept.resolve(AUTO_CONF))) {
                conf = autoConf(kept).standbyOf(conf);
            }
            Promise promise = promiseIn(work).max(promiseIn(kept)).max(least);
            conf.set(Promise.SETTING, promise.toString());
            for (Setting setting : settings) {
                conf.setText(setting.name(), setting.value());
            }
            OwnFiles.bringBack(kept, work);
            write(work.resolve(AUTO_CONF), conf.content());
            if (standby) {
                write(work.resolve("standby.signal"), new byte[0]);
            }
            sync(work);
            relocation.putBack(work);
            delete(kept);
        } catch (IOException e) {
            throw failure("move back", data, e);
        }
    }

    /** A setting of {@code postgresql.auto.conf}. */
    record Setting(String name, String value) {}

    static void write(Path file, byte[] content) throws IOException {
        Files.write(file, content);
        sync(file);
    }

    static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static Trouble failure(String verb, Path path, IOException e) {
        return new Trouble(
                "cannot "
                        + verb
                        + " "
                        + path
                        + ": "
                        + e
                        + "; run the command as the user that owns it",
                e);
    }
}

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
 * A data directory that is renamed away while it is worked on: rewind and base backup bring the
 * source's settings, promise included, and take {@code standby.signal} away, so that what is
 * half-done would start as a second primary [T11]. Promise and configuration files are kept beside
 * it meanwhile (I12).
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
            throw new Trouble(data + " is no data directory; correct --data");
        }
        this.parent = above;
        this.relocation = relocation;
        this.work = relocation.of("work");
        this.kept = relocation.of("kept");
        this.copy = relocation.of("copy");
        this.before = relocation.of("before");
        this.made = relocation.of("made");
    }

    /** From now on it is a node's: no restore may take it for a copy that it can replace. */
    void claim() {
        try {
            CopyMark.remove(data);
        } catch (IOException e) {
            throw new Trouble("cannot write to " + data + ": " + e.getMessage());
        }
    }

    /**
     * Lets a data directory pass, and the place for one: what is there is replaced, so it must be
     * PostgreSQL's.
     *
     * @throws Trouble when it is anything else
     */
    void check() {
        if (!Files.isDirectory(parent)) {
            throw new Trouble(
                    data
                            + " cannot be made: "
                            + parent
                            + " is no folder; create it for the user that runs PostgreSQL, or correct"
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
                                + " has files and no PG_VERSION, so it is no data directory; correct"
                                + " --data, or empty it for a base backup");
            }
        } catch (NotDirectoryException e) {
            throw new Trouble(data + " is no folder; correct --data", e);
        } catch (IOException e) {
            throw failure("read", data, e);
        }
    }

    /**
     * For the one run that works on it; empty while another does. Two at a time, say a supervisor's
     * and that of {@code restart.command}, would take each other's data away.
     */
    Optional<DataDirectoryLock> lock() {
        return DataDirectoryLock.take(relocation.of("lock"));
    }

    /**
     * Does something to it, unless another run does.
     *
     * @param tell told where another does
     * @return what the work says; false where it is not done
     */
    boolean alone(Consumer<String> tell, BooleanSupplier work) {
        Optional<DataDirectoryLock> lock = lock();
        if (lock.isEmpty()) {
            tell.accept("waits: another run of this works on its data");
            return false;
        }
        try (DataDirectoryLock _ = lock.get()) {
            return work.getAsBoolean();
        }
    }

    /**
     * Refuses to go on where a server runs on it.
     *
     * @throws Trouble then
     */
    void requireStopped() {
        if (running()) {
            throw new Trouble("a server runs on " + data + "; stop it first");
        }
    }

    /** Where the server has its data. */
    Path data() {
        return data;
    }

    /** The other disks that it leads to, once it was taken away. */
    Volumes volumes() {
        return Volumes.read(kept.resolve(VOLUMES));
    }

    /** Where it is worked on. */
    Path work() {
        return work;
    }

    /** Where a copy is taken while the data that are there stay as they are; empty. */
    Path copy() {
        delete(copy);
        return copy;
    }

    /** Where other data are made out of the copy, which is used up by it; empty. */
    Path made() {
        delete(made);
        return made;
    }

    /** Has what was made there take the place of the copy. */
    void madeOfCopy() {
        delete(copy);
        try {
            Files.move(made, copy, StandardCopyOption.ATOMIC_MOVE);
            sync(parent);
        } catch (IOException e) {
            throw failure("rename", made, e);
        }
    }

    /** Deletes the data, and all that earlier runs have left beside them. */
    void remove() {
        requireStopped();
        takeAway();
        for (Path folder : List.of(work, before, copy, made, kept)) {
            delete(folder);
        }
    }

    /** Where a copy stays of what the node had before it followed this epoch of the other site. */
    Path keptOf(Epoch epoch) {
        return relocation.of("kept-" + epoch);
    }

    /** Where the data stand that a copy has taken the place of. */
    Path before() {
        return before;
    }

    /**
     * Has the copy, which is complete, take the place of the data. Those stay in {@link #before}:
     * they may be the last that have what was acknowledged. An earlier run's stay there.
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
            throw failure("exchange", data, e);
        }
    }

    /** Whether its data stand beside it, and none in their place: an exchange stopped half-way. */
    boolean exchanged() {
        return relocation.away() && Files.exists(before);
    }

    /**
     * Has the data that a copy has taken the place of be there again; the copy is deleted.
     *
     * @throws Trouble where they were deleted
     */
    void putBefore() {
        if (!Files.exists(before)) {
            throw new Trouble(
                    "its old data were deleted, so there is nothing to go back to; restore again");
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
            throw failure("put back", before, e);
        }
        delete(work);
        delete(kept);
        delete(copy);
    }

    /** How many bytes a copy may take beside the data. */
    long room() {
        return parent.toFile().getUsableSpace();
    }

    /**
     * Deletes the data, where there is no room for others beside them; what is the node's stays.
     */
    void discard() {
        takeAway();
        delete(work);
    }

    /** Has older data that stand in {@link #before} stand beside them, under another name. */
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

    /** Where a copy is, or a part of one, that a run stopped with. */
    Path begunCopy() {
        return copy;
    }

    /** With all that is in it; what is not there is left so. */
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

    /** Whether an earlier run stopped half-way. */
    boolean halfDone() {
        return relocation.away() && (Files.exists(work) || Files.exists(kept));
    }

    /** Of a directory that is half done: where what there is stands. */
    String told() {
        List<String> there =
                Stream.of(work, before, copy).filter(Files::exists).map(Path::toString).toList();
        String trouble = data + " is not there: an earlier run stopped half-way; see " + there;
        return trouble + ". Start none of them by hand; run this again once a primary is sealed";
    }

    /** Whether it would start as a standby. */
    boolean standby() {
        return Files.exists(data.resolve("standby.signal"));
    }

    /** Has it start as a standby. */
    void signal() throws IOException {
        write(data.resolve("standby.signal"), new byte[0]);
        sync(data);
    }

    /** Whether there is nothing that a server could start with, nor a run's work to go on with. */
    boolean empty() {
        return !halfDone() && !Files.exists(data.resolve("PG_VERSION"));
    }

    /** Whether a server runs on it, as far as its lock file says. */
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
     * A postmaster's working directory is its data directory. Process numbers come round again, in
     * a container at each start, so any process may have the one that a killed server left.
     */
    private boolean worksHere(long pid) {
        Path directory = Path.of("/proc", Long.toString(pid), "cwd");
        try {
            return Files.isSameFile(directory, data);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            // Another user's: who cannot look takes it for a server.
            return true;
        }
    }

    /** The highest promise that the node, or an earlier run, has on record. */
    Promise promise() {
        Promise promise = Promise.NONE;
        for (Path folder : List.of(data, kept)) {
            promise = promise.max(promiseIn(folder));
        }
        return promise;
    }

    /** What the copy promises that has taken the place of the data, and is not put back yet. */
    Promise exchangedPromise() {
        return promiseIn(work);
    }

    /** The order that has made its data, or those that they were copied from; empty: none has. */
    String restored() {
        return Objects.requireNonNullElse(autoConf(data).get(Restoration.SETTING), "");
    }

    /** The order that has upgraded its data, or those that they were copied from; empty: none. */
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
     * Keeps what must survive, then renames the directory away.
     *
     * @throws Trouble when a server has been started on it meanwhile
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
            throw failure("take away", data, e);
        }
    }

    /**
     * Puts it back as a standby: its own files and settings, the promise that is the higher of its
     * own and the source's, these settings, and the signal file.
     */
    void putBack(List<Setting> settings) {
        putBack(settings, true, Promise.NONE);
    }

    /**
     * Puts it back with its own files and settings, and with these, as a standby or as a primary.
     *
     * @param least what it promises at least, however low its own promise and the source's are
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
            throw failure("put back", data, e);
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
                "cannot " + verb + " " + path + ": " + e + "; run this as the user that owns it",
                e);
    }
}

package io.pgbaton.backup.host;

import io.pgbaton.backup.BackupException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A new temporary directory for a drill's restored copy, deleted on close.
 *
 * <p>The directory contains a marker file that records its path and that this process keeps locked.
 * A directory with an unlocked marker file was therefore left by a killed process, and is deleted
 * before a new one is created. No other directory is deleted.
 */
public final class DrillDirectory implements AutoCloseable {

    private static final String PREFIX = "pgbaton-drill-";
    private static final String MARK = "pgbaton-drill";

    /** The maximum length of a path in bytes (limits.h). */
    private static final int MAX_LENGTH = 4096;

    /**
     * The directories that this process is using. Their marker files must not be opened again,
     * because closing a file releases all of the process's locks on it (fcntl(2)).
     */
    private static final Set<Path> IN_USE = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final FileChannel mark;

    private DrillDirectory(Path directory, FileChannel mark) {
        this.directory = directory;
        this.mark = mark;
    }

    /**
     * Creates a temporary directory, after deleting those that killed processes left behind.
     *
     * @param parent the parent directory, whose other contents are left untouched
     */
    public static DrillDirectory createIn(Path parent) {
        try {
            // Resolve symbolic links: an isolated copy can write only to the real path.
            Path real = Files.createDirectories(parent).toRealPath();
            deleteAbandoned(real);
            Path directory =
                    CopyOwner.createPrivateDirectory(Files.createTempDirectory(real, PREFIX));
            IN_USE.add(directory);
            Path unlocked = directory.resolve(MARK + ".new");
            FileChannel mark =
                    FileChannel.open(
                            unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            mark.lock();
            mark.write(ByteBuffer.wrap(directory.toString().getBytes(StandardCharsets.UTF_8)));
            Files.move(unlocked, directory.resolve(MARK), StandardCopyOption.ATOMIC_MOVE);
            return new DrillDirectory(directory, mark);
        } catch (IOException e) {
            throw new BackupException(
                    "cannot create a directory for the restore drill in "
                            + parent
                            + " (pgbaton.drill.folder): "
                            + e.getMessage(),
                    e);
        }
    }

    private static void deleteAbandoned(Path parent) throws IOException {
        List<Path> marks;
        try (Stream<Path> directories = Files.list(parent)) {
            marks =
                    directories
                            .filter(directory ->
                                    String.valueOf(directory.getFileName()).startsWith(PREFIX)
                                            && !IN_USE.contains(directory))
                            .map(directory -> directory.resolve(MARK))
                            .toList();
        }
        for (Path path : marks) {
            try (FileChannel mark =
                            FileChannel.open(
                                    path, StandardOpenOption.READ, StandardOpenOption.WRITE);
                    FileLock lock = mark.tryLock()) {
                Path directory = path.resolveSibling("");
                String place =
                        new String(
                                Channels.newInputStream(mark).readNBytes(MAX_LENGTH),
                                StandardCharsets.UTF_8);
                // Earlier versions wrote an empty marker file. The marker file of a copied
                // directory names another path.
                if (lock != null && List.of("", directory.toString()).contains(place)) {
                    remove(directory);
                }
            } catch (NoSuchFileException | AccessDeniedException e) {
                // Not a drill directory of ours, or one that is still in use.
            }
        }
    }

    /** Returns the path of the copy's data directory. */
    public Path data() {
        return directory.resolve("data");
    }

    @Override
    public void close() {
        try (mark) {
            remove(directory);
            IN_USE.remove(directory);
        } catch (IOException e) {
            throw new BackupException("cannot close " + directory + ": " + e.getMessage(), e);
        }
    }

    private static void remove(Path directory) {
        boolean interrupted = Thread.interrupted();
        Program.Result ended =
                Program.runAsCurrentUser(
                        List.of("rm", "-rf", "--one-file-system", directory.toString()));
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (Files.exists(directory)) {
            throw new BackupException(
                    "cannot remove "
                            + directory
                            + ": "
                            + ended.output().strip()
                            + "; remove it manually");
        }
    }
}

package io.pgbaton.node;

import io.pgbaton.cluster.domain.Promise;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** File operations on data directories and their working directories. */
final class DataFiles {

    static final String AUTO_CONF = "postgresql.auto.conf";

    private DataFiles() {}

    /** Deletes a directory recursively, if it exists. */
    static void deleteRecursively(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw failure("delete", directory, e);
        }
    }

    /** Returns a directory's entries, or none if it does not exist. */
    static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw failure("read", directory, e);
        }
    }

    /** Creates or overwrites a file, and flushes it to disk. */
    static void writeAndSync(Path file, byte[] content) throws IOException {
        Files.write(file, content);
        sync(file);
    }

    /** Flushes a file or directory to disk. */
    static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Reads a directory's {@code postgresql.auto.conf}. A missing file has no settings. */
    static AutoConf readAutoConf(Path directory) {
        try {
            return AutoConf.read(directory.resolve(AUTO_CONF));
        } catch (NoSuchFileException e) {
            return AutoConf.parse("");
        } catch (IOException e) {
            throw failure("read", directory.resolve(AUTO_CONF), e);
        }
    }

    /**
     * Replaces the {@code postgresql.auto.conf} of a stopped server by a rename, and flushes it to
     * disk.
     */
    static void replaceAutoConf(Path data, AutoConf conf) {
        Path file = data.resolve(AUTO_CONF);
        Path temporary = file.resolveSibling(AUTO_CONF + ".tmp");
        try {
            writeAndSync(temporary, conf.content());
            Files.setPosixFilePermissions(temporary, Files.getPosixFilePermissions(file));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            sync(data);
        } catch (IOException e) {
            throw failure("write", file, e);
        }
    }

    /** Reads the promise from a directory's {@code postgresql.auto.conf}. */
    static Promise readPromise(Path directory) {
        return Promise.parse(readAutoConf(directory).get(Promise.SETTING));
    }

    /** Returns the error for a failed file operation. */
    static PreparationException failure(String verb, Path path, IOException e) {
        return new PreparationException(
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

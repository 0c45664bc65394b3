package io.pgbaton.node;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves a data directory aside while it is modified, so that no server can start on it [T11].
 *
 * <p>Normally the directory is renamed. A mount point cannot be renamed, and a copy that replaces a
 * symbolic link would be on another disk. In these cases the contents are moved into a subdirectory
 * instead. {@code PG_VERSION}, without which no server starts, is moved out first and moved back
 * last.
 */
final class DataRelocation {

    /**
     * Base backups and {@code pg_rewind} skip files whose names have this prefix (PostgreSQL,
     * basebackup.c).
     */
    private static final String UNCOPIED = "pgsql_tmp";

    private static final String VERSION = "PG_VERSION";

    private final Path data;
    private final boolean mounted;

    DataRelocation(Path data, boolean mounted) {
        this.data = data;
        this.mounted = mounted;
    }

    /**
     * Returns the relocation for a data directory, depending on whether it is a mount point or
     * symbolic link.
     */
    static DataRelocation of(Path data) {
        String place = escapedRealPath(data);
        return new DataRelocation(
                data, Files.isSymbolicLink(data) || mountPoints().stream().anyMatch(place::equals));
    }

    /**
     * Checks that a directory contains no mount point, which could be neither moved nor deleted.
     *
     * @throws PreparationException if it contains one
     */
    static void requireNoMountPointIn(Path directory) {
        mountPointIn(directory, mountPoints())
                .ifPresent(point -> {
                    throw new PreparationException(
                            point
                                    + " is a mount point inside the data directory, so the data cannot be replaced;"
                                    + " mount it elsewhere, replace it with a symbolic link, and run the command again");
                });
    }

    /**
     * @param points the mount points, as {@code mountinfo} lists them
     */
    static Optional<String> mountPointIn(Path directory, List<String> points) {
        String above = escapedRealPath(directory) + "/";
        return points.stream().filter(point -> point.startsWith(above)).findFirst();
    }

    private static List<String> mountPoints() {
        try {
            return Files.readAllLines(Path.of("/proc/self/mountinfo")).stream()
                    .map(line -> line.split(" ", 6)[4])
                    .toList();
        } catch (IOException e) {
            throw new PreparationException("cannot read /proc/self/mountinfo: " + e, e);
        }
    }

    /** Returns the directory's real path, escaped as in {@code mountinfo}. */
    private static String escapedRealPath(Path directory) {
        try {
            Path real = Files.exists(directory) ? directory.toRealPath() : directory;
            return real.toString().replace("\\", "\\134").replace(" ", "\\040");
        } catch (IOException e) {
            throw new PreparationException("cannot read " + directory + ": " + e, e);
        }
    }

    /**
     * Returns the path of one of pgbaton's working files or directories for this data directory.
     */
    Path of(String name) {
        return mounted
                ? data.resolve(UNCOPIED + "_pgbaton-" + name)
                : data.resolveSibling(data.getFileName() + ".pgbaton-" + name);
    }

    /**
     * Returns whether the data is missing from its place, because it is moved aside or is being
     * moved.
     */
    boolean isMovedAside() {
        return !Files.exists(mounted ? data.resolve(VERSION) : data);
    }

    /** Moves the data to the given directory. */
    void moveAside(Path work) throws IOException {
        if (!mounted) {
            Files.move(data, work, StandardCopyOption.ATOMIC_MOVE);
            sync(data.resolveSibling("."));
            return;
        }
        requireNoMountPointIn(data);
        Files.createDirectories(work);
        Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwx------"));
        if (!isMovedAside()) {
            move(data.resolve(VERSION), work);
            sync(data);
        }
        for (Path path : contents(data)) {
            move(path, work);
        }
        sync(data);
    }

    /** Moves the data from the given directory back into place. */
    void moveBack(Path work) throws IOException {
        if (!mounted) {
            Files.move(work, data, StandardCopyOption.ATOMIC_MOVE);
            sync(data.resolveSibling("."));
            return;
        }
        for (Path path : contents(work)) {
            if (!path.endsWith(VERSION)) {
                move(path, data);
            }
        }
        sync(data);
        move(work.resolve(VERSION), data);
        sync(data);
        // The source may have had its own lost+found.
        DataFiles.deleteRecursively(work);
    }

    /**
     * Moves files that an interrupted run left in a mounted data directory to the working
     * directory, so that all data is in one place.
     */
    void gather(Path work) throws IOException {
        if (mounted && isMovedAside() && Files.exists(work)) {
            moveAside(work);
        }
    }

    /**
     * Returns whether a file in a data directory belongs to the file system or to pgbaton's work,
     * and not to the server.
     */
    static boolean isForeignEntry(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.startsWith(UNCOPIED) || name.equals("lost+found");
    }

    private static List<Path> contents(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(path -> !isForeignEntry(path)).toList();
        }
    }

    private static void move(Path path, Path directory) throws IOException {
        Files.move(path, directory.resolve(path.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}

package io.pgbaton.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The external directories that a data directory links to: tablespaces and the WAL directory.
 *
 * @param tablespaces the tablespace locations
 * @param wal the WAL directory, if it is outside the data directory
 * @param version the server's major version, which is part of the name of its subdirectory in each
 *     tablespace
 */
record Volumes(List<Path> tablespaces, Optional<Path> wal, String version) {

    /**
     * Matches the names that PostgreSQL (xlog_internal.h), WAL-G and pgbaton create in {@code
     * pg_wal}.
     */
    private static final Pattern LOG =
            Pattern.compile(
                    "[0-9A-F]{24}(\\..*)?|[0-9A-F]{8}\\.history"
                            + "|archive_status|summaries|xlogtemp\\.\\d+|RECOVERY(XLOG|HISTORY).*"
                            + "|\\.wal-g|walg_data|pgsql_tmp.*");

    Volumes {
        tablespaces = List.copyOf(tablespaces);
    }

    /** No external directories. */
    static final Volumes NONE = new Volumes(List.of(), Optional.empty(), "");

    /** Reads a file written by {@link #write}, or returns {@link #NONE} if it does not exist. */
    static Volumes read(Path file) {
        if (!Files.exists(file)) {
            return NONE;
        }
        try {
            List<String> lines = Files.readAllLines(file);
            return new Volumes(
                    lines.stream().skip(2).map(Path::of).toList(),
                    Optional.of(lines.get(1)).filter(line -> !line.isEmpty()).map(Path::of),
                    lines.getFirst());
        } catch (IOException e) {
            throw new PreparationException("cannot read " + file + ": " + e, e);
        }
    }

    /**
     * Saves the paths for a later run that resumes this one, because a failed base backup leaves no
     * links to read them from.
     */
    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(version);
        lines.add(wal.map(Path::toString).orElse(""));
        tablespaces.forEach(place -> lines.add(place.toString()));
        Files.write(file, lines);
    }

    /** Reads the targets of a data directory's tablespace and WAL links. */
    static Volumes of(Path data) {
        try {
            Path log = data.resolve("pg_wal");
            Path version = data.resolve("PG_VERSION");
            return new Volumes(
                    links(data.resolve("pg_tblspc")),
                    Files.isSymbolicLink(log) ? Optional.of(log.toRealPath()) : Optional.empty(),
                    Files.exists(version) ? Files.readString(version).strip() : "");
        } catch (IOException e) {
            throw new PreparationException(
                    "cannot resolve the symbolic links in " + data + ": " + e, e);
        }
    }

    /**
     * Checks that no other server running on this host uses these directories. In a data directory
     * that was copied as files, the links still point to the original's directories.
     *
     * @param data this node's data directory; its own processes are ignored, because they may still
     *     be exiting after their server was killed
     * @throws PreparationException if another server uses one of the directories
     */
    void requireUnusedByOtherServers(Path data) throws IOException {
        List<Path> own = disks();
        if (own.isEmpty()) {
            return;
        }
        Path here = data.toRealPath();
        ProcessHandle.allProcesses()
                .flatMap(process -> workingDirectory(process).stream())
                .distinct()
                .filter(other -> !other.equals(here) && Files.exists(other.resolve("PG_VERSION")))
                .forEach(other ->
                        of(other).disks().stream()
                                .filter(own::contains)
                                .findFirst()
                                .ifPresent(disk -> {
                                    throw new PreparationException(
                                            disk
                                                    + " is also used by the running server on "
                                                    + other
                                                    + "; point this data directory's symbolic links to separate directories");
                                }));
    }

    private List<Path> disks() {
        return Stream.concat(tablespaces.stream(), wal.stream()).toList();
    }

    /**
     * Returns a process's working directory, which for a server is its data directory; empty if it
     * cannot be read.
     */
    private static Optional<Path> workingDirectory(ProcessHandle process) {
        try {
            return Optional.of(Path.of("/proc", Long.toString(process.pid()), "cwd").toRealPath());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a directory's entry is this server's subdirectory of a tablespace. */
    boolean isOwnTablespaceDirectory(Path entry) {
        return tablespaces.contains(entry.getParent())
                && name(entry).startsWith("PG_" + version + "_");
    }

    /**
     * Deletes this server's files in the tablespaces and the external WAL directory, and leaves all
     * others.
     */
    void deleteServerFiles() {
        Stream.concat(
                        tablespaces.stream()
                                .flatMap(tablespace -> DataFiles.list(tablespace).stream())
                                .filter(this::isOwnTablespaceDirectory),
                        wal.stream()
                                .flatMap(directory -> DataFiles.list(directory).stream())
                                .filter(path -> LOG.matcher(name(path)).matches()))
                .forEach(DataFiles::deleteRecursively);
    }

    /**
     * Removes the empty {@code lost+found} that mkfs leaves to root, from the data directory and
     * these directories. pg_rewind fails at a directory that it cannot list, on either node. fsck
     * creates it again when needed.
     */
    void removeUnreadableLostAndFound(Path data) {
        for (Path disk : Stream.concat(Stream.of(data), disks().stream()).toList()) {
            Path found = disk.resolve("lost+found");
            try {
                if (Files.isDirectory(found) && !Files.isReadable(found)) {
                    Files.delete(found);
                }
            } catch (IOException e) {
                // It has recovered files. A rewind then fails before it writes, and names it.
            }
        }
    }

    private static List<Path> links(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(Files::isSymbolicLink).toList()) {
                    if (Files.exists(file)) {
                        found.add(file.toRealPath());
                    }
                }
            }
        }
        return found;
    }

    static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}

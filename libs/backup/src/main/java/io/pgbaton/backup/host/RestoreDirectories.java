package io.pgbaton.backup.host;

import io.pgbaton.backup.BackupException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The directories of a restored copy: the data directory and, next to it, the tablespace directory.
 * Ensures that a restore replaces only files from an earlier restore, and that no symbolic link
 * points outside these directories.
 *
 * @param data the absolute path of the data directory
 */
public record RestoreDirectories(Path data) {

    /**
     * The maximum length of the data directory's path in bytes. The full path of the socket in it
     * is limited to 107 bytes (unix(7)).
     */
    private static final int MAX_LENGTH = 88;

    /** The marker file that exists in the tablespace directory while a backup is being unpacked. */
    public static final String UNPACKING = "pgbaton-unpacking";

    /**
     * A directory whose name has this prefix is not part of the enclosing data directory
     * (PostgreSQL, basebackup.c).
     */
    private static final String IGNORED_PREFIX = "pgsql_tmp";

    private static final String CHOOSE_ANOTHER = "; choose another directory";

    /** Resolves a path as the kernel does, following symbolic links before each {@code ..}. */
    public static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path parent = path.toAbsolutePath().getParent();
            Path name = path.getFileName();
            return parent == null || name == null
                    ? path.toAbsolutePath()
                    : realPath(parent).resolve(name).normalize();
        }
    }

    /** Returns the directory that holds the copy's tablespaces, each in its own subdirectory. */
    public Path tablespaces() {
        return data.resolveSibling(data.getFileName() + ".tablespaces");
    }

    /**
     * Checks that a copy can be restored into these directories.
     *
     * @return whether they contain an earlier complete or partial copy, which will be replaced
     * @throws BackupException if they contain anything else
     */
    public boolean requireReplaceable() {
        if (data.toString().getBytes(StandardCharsets.UTF_8).length > MAX_LENGTH) {
            throw new BackupException(
                    data
                            + " is too long a path for the restored copy's Unix socket; choose a shorter one");
        }
        requireNoServer();
        boolean unpacking = Files.exists(tablespaces().resolve(UNPACKING));
        if (RestoreMarkerFile.in(data)) {
            RestoreMarkerFile.findUnknownEntry(data).ifPresent(RestoreDirectories::refuse);
            if (!unpacking) {
                requireOwnTablespaces();
            }
        } else if (!unpacking || !Files.isDirectory(data.resolve("global"))) {
            requireEmpty(data);
            if (!unpacking) {
                requireEmpty(tablespaces());
            }
            return false;
        }
        requireOwnLinks();
        return true;
    }

    /**
     * Returns whether the directories contain a complete or partial copy from an earlier restore.
     */
    public boolean containsCopy() {
        return RestoreMarkerFile.in(data) || Files.exists(tablespaces().resolve(UNPACKING));
    }

    /** Marks the directories as holding a partial copy, until {@link #markUnpacked} is called. */
    public void markUnpacking() {
        Path mark = CopyOwner.createPrivateDirectory(tablespaces()).resolve(UNPACKING);
        try {
            Files.writeString(mark, "pgbaton restore writes to " + data + ".\n");
            CopyOwner.chown(mark);
        } catch (IOException e) {
            throw new BackupException("cannot write " + mark + ": " + e.getMessage(), e);
        }
    }

    /** Marks the copy as completely unpacked. */
    public void markUnpacked() {
        requireOwnLinks();
        RestoreMarkerFile.write(data);
        RestoreMarkerFile.write(tablespaces());
        try {
            Files.delete(tablespaces().resolve(UNPACKING));
            if (contents(tablespaces()).size() == 1) {
                RestoreMarkerFile.remove(tablespaces());
                Files.delete(tablespaces());
            }
        } catch (IOException e) {
            throw new BackupException(
                    "cannot write to " + tablespaces() + ": " + e.getMessage(), e);
        }
    }

    private void requireNoServer() {
        if (Files.exists(data.resolve("postmaster.pid"))) {
            throw new BackupException(
                    data
                            + " contains postmaster.pid: stop the server there, remove the file if no server"
                            + " is running, or choose another directory");
        }
        boolean beside = String.valueOf(data.getFileName()).startsWith(IGNORED_PREFIX);
        for (Path above = data.getParent(); above != null && !beside; above = above.getParent()) {
            if (Files.exists(above.resolve("PG_VERSION"))) {
                throw new BackupException(
                        data + " is within the data directory " + above + CHOOSE_ANOTHER);
            }
        }
    }

    private static void requireEmpty(Path directory) {
        if (Files.exists(directory) && !contents(directory).isEmpty()) {
            throw new BackupException(
                    directory + " is not empty; choose an empty or new directory");
        }
    }

    /**
     * Throws if the tablespace directory contains anything that is not part of the copy. Earlier
     * versions wrote no marker file there, so their tablespaces are recognized by the links in
     * {@code pg_tblspc}.
     */
    private void requireOwnTablespaces() {
        if (!Files.exists(tablespaces())) {
            return;
        }
        if (RestoreMarkerFile.in(tablespaces())) {
            RestoreMarkerFile.findUnknownEntry(tablespaces()).ifPresent(RestoreDirectories::refuse);
            return;
        }
        List<Path> own =
                contents(data.resolve("pg_tblspc")).stream()
                        .map(RestoreDirectories::resolveLinks)
                        .toList();
        contents(tablespaces()).stream()
                .filter(directory -> !own.contains(resolveLinks(directory)))
                .findFirst()
                .ifPresent(RestoreDirectories::refuse);
    }

    private static void refuse(Path foreign) {
        throw new BackupException(
                foreign
                        + " was not created by pgbaton restore and would be lost; move it, or choose another directory");
    }

    /**
     * Throws if a symbolic link points outside the copy, because a server started on the copy would
     * write through it.
     */
    private void requireOwnLinks() {
        List<Path> own =
                Stream.of(data, tablespaces()).map(RestoreDirectories::resolveLinks).toList();
        for (Path directory : List.of(data, tablespaces())) {
            if (!Files.exists(directory)) {
                continue;
            }
            try (Stream<Path> files = Files.walk(directory)) {
                files.filter(file -> !file.equals(directory) && Files.isSymbolicLink(file))
                        .filter(link -> own.stream().noneMatch(resolveLinks(link)::startsWith))
                        .findFirst()
                        .ifPresent(link -> {
                            throw new BackupException(
                                    link
                                            + " is a symbolic link that points outside the restored copy, to "
                                            + resolveLinks(link)
                                            + "; remove the link, or choose another directory");
                        });
            } catch (IOException e) {
                throw new BackupException("cannot read " + directory + ": " + e.getMessage(), e);
            }
        }
    }

    /** Returns the target of a path, following symbolic links. */
    private static Path resolveLinks(Path path) {
        try {
            return path.toRealPath();
        } catch (NoSuchFileException e) {
            try {
                return Files.isSymbolicLink(path)
                        ? path.resolveSibling(Files.readSymbolicLink(path)).normalize()
                        : path;
            } catch (IOException unreadable) {
                return path;
            }
        } catch (IOException e) {
            throw new BackupException("cannot resolve " + path + ": " + e.getMessage(), e);
        }
    }

    private static List<Path> contents(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (IOException e) {
            throw new BackupException(
                    directory + " is not a readable directory" + CHOOSE_ANOTHER, e);
        }
    }
}

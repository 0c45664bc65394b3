package io.pgbaton.node;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Saves and restores the files in a data directory that PostgreSQL does not manage: configuration,
 * certificates, included files, and anything else that an administrator has put there. They belong
 * to the node, but a rewind or base backup replaces them with the source's.
 */
final class OwnFiles {

    private static final long MAX_BYTES = 1 << 20;

    /**
     * The entries that PostgreSQL manages, besides directories that begin with pg_. Log files count
     * as such, because they are not configuration.
     */
    private static final Set<String> SERVERS =
            Set.of(
                    "PG_VERSION",
                    "base",
                    "global",
                    "log",
                    "postgresql.auto.conf",
                    "postmaster.opts",
                    "postmaster.pid",
                    "standby.signal",
                    "recovery.signal",
                    "current_logfiles",
                    "backup_manifest",
                    "backup_label",
                    "backup_label.old",
                    "tablespace_map",
                    "tablespace_map.old",
                    "lost+found");

    /** The directories whose content no server needs. A link in their place is the node's own. */
    private static final Set<String> DISPOSABLE = Set.of("log", "pg_log", "pg_stat_tmp");

    private OwnFiles() {}

    /**
     * Copies the node's own files of up to 1 MB to {@code kept}. Larger files cannot be
     * configuration.
     */
    static void copySmallFiles(Path data, Path kept) throws IOException {
        for (Path file : smallFiles(data)) {
            copy(data.resolve(file), kept.resolve(file));
        }
    }

    /**
     * Moves the node's own files larger than 1 MB to {@code kept}, without overwriting any that are
     * already there. Call this only once no server can start on the data.
     */
    static void moveLargeFiles(Path data, Path kept) throws IOException {
        for (Path file : of(data)) {
            Path to = kept.resolve(file);
            if (large(data.resolve(file)) && !Files.exists(to)) {
                move(data.resolve(file), to);
            }
        }
    }

    /**
     * Lets the owner write to the directories that hold the node's own files. pg_basebackup gives
     * its copy of a directory the source's permissions before it fills it.
     */
    static void makeDirectoriesWritable(Path data) {
        try {
            for (Path file : of(data)) {
                for (Path above = file.getParent(); above != null; above = above.getParent()) {
                    Path directory = data.resolve(above);
                    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
                    if (permissions.add(PosixFilePermission.OWNER_WRITE)) {
                        Files.setPosixFilePermissions(directory, permissions);
                    }
                }
            }
        } catch (IOException e) {
            // The server can start anyway. A rewind or base backup names the directory.
        }
    }

    /**
     * Removes the node's own files from its data, after they were saved. pg_rewind fails at
     * read-only files and symbolic links, after it has begun to write. Another user's file replaces
     * its saved copy, which has lost the owner.
     */
    static void remove(Path data, Path kept) throws IOException {
        moveLargeFiles(data, kept);
        for (Path file : of(data)) {
            if (hasOtherOwner(data, file)) {
                move(data.resolve(file), kept.resolve(file));
            } else {
                Files.delete(data.resolve(file));
            }
        }
    }

    /**
     * Replaces the source's files in a rewound or cloned data directory with the node's saved ones.
     * A node that had none, such as a new one, keeps the source's.
     */
    static void restore(Path kept, Path data) throws IOException {
        if (!Files.exists(kept)) {
            return;
        }
        if (!smallFiles(kept).isEmpty()) {
            for (Path file : smallFiles(data)) {
                if (!hasOtherOwner(data, file)) {
                    Files.delete(data.resolve(file));
                }
            }
        }
        for (Path file : of(kept)) {
            Path to = data.resolve(file);
            if (Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
                // The source's directory, in the place of a link.
                DataFiles.deleteRecursively(to);
            }
            if (large(kept.resolve(file)) || hasOtherOwner(kept, file)) {
                move(kept.resolve(file), to);
            } else if (!Files.exists(to, LinkOption.NOFOLLOW_LINKS) || !hasOtherOwner(data, file)) {
                copy(kept.resolve(file), to);
            }
        }
    }

    private static boolean hasOtherOwner(Path directory, Path file) throws IOException {
        return !Files.getOwner(directory.resolve(file), LinkOption.NOFOLLOW_LINKS)
                .equals(Files.getOwner(directory));
    }

    private static void move(Path from, Path to) throws IOException {
        createDirectoryOf(to);
        Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
    }

    private static List<Path> smallFiles(Path directory) throws IOException {
        List<Path> small = new ArrayList<>();
        for (Path file : of(directory)) {
            if (!large(directory.resolve(file))) {
                small.add(file);
            }
        }
        return small;
    }

    private static boolean large(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                        .size()
                > MAX_BYTES;
    }

    private static void createDirectoryOf(Path file) throws IOException {
        Path directory = file.getParent();
        if (directory != null) {
            Files.createDirectories(directory);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        createDirectoryOf(to);
        Files.copy(
                from,
                to,
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.COPY_ATTRIBUTES,
                LinkOption.NOFOLLOW_LINKS);
        if (Files.isRegularFile(to, LinkOption.NOFOLLOW_LINKS)) {
            try (FileChannel channel = FileChannel.open(to, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /**
     * Returns the node's own files, as paths relative to the directory, which may be a symbolic
     * link.
     */
    private static List<Path> of(Path place) throws IOException {
        List<Path> found = new ArrayList<>();
        // Resolve a symbolic link first, or the walk would visit only the link itself.
        Path directory = place.toRealPath();
        Files.walkFileTree(
                directory,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path path, BasicFileAttributes attributes) {
                        return path.equals(directory)
                                        || !isManagedByPostgres(
                                                directory, directory.relativize(path))
                                ? FileVisitResult.CONTINUE
                                : FileVisitResult.SKIP_SUBTREE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
                        Path file = directory.relativize(path);
                        if (!isManagedByPostgres(directory, file)) {
                            found.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path path, IOException e)
                            throws IOException {
                        if (!isManagedByPostgres(directory, directory.relativize(path))) {
                            throw e;
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        return found;
    }

    /**
     * Returns whether PostgreSQL manages this path. Directories that begin with pg_ are
     * PostgreSQL's, as are links to them; files with that prefix are configuration.
     */
    private static boolean isManagedByPostgres(Path data, Path file) {
        String top = file.getName(0).toString();
        if (DISPOSABLE.contains(top) && Files.isSymbolicLink(data.resolve(top))) {
            return false;
        }
        return SERVERS.contains(top)
                || top.startsWith("pgsql_tmp")
                || (top.startsWith("pg_")
                        && !top.endsWith(".conf")
                        && !Files.isRegularFile(data.resolve(top)));
    }
}

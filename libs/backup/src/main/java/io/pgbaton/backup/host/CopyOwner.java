package io.pgbaton.backup.host;

import io.pgbaton.backup.BackupException;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;

/**
 * The operating system user that owns a restored copy: the user of this process, or {@code
 * postgres} if this process runs as root, because PostgreSQL refuses to run as root.
 */
public final class CopyOwner {

    public static final String NAME = "postgres";

    private CopyOwner() {}

    /** Returns whether this process runs as root. */
    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Returns a command line that runs the given command as the copy's owner. */
    public static List<String> commandLine(List<String> command) {
        if (!isRoot()) {
            return command;
        }
        List<String> all =
                new ArrayList<>(
                        List.of(
                                "setpriv",
                                "--reuid=" + NAME,
                                "--regid=" + NAME,
                                "--init-groups",
                                "--"));
        all.addAll(command);
        return all;
    }

    /**
     * Creates a directory with mode 0700 that belongs to the copy's owner, and any missing parent
     * directories.
     *
     * @throws BackupException if the directory cannot be created
     */
    public static Path createPrivateDirectory(Path directory) {
        try {
            Path parent = directory.getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            if (!Files.isDirectory(directory)) {
                Files.createDirectory(directory);
            }
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            chown(directory);
            return directory;
        } catch (IOException e) {
            throw new BackupException(
                    "cannot create directory " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Changes a file's owner to the copy's owner. */
    public static void chown(Path file) throws IOException {
        if (isRoot()) {
            UserPrincipal owner =
                    FileSystems.getDefault()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(NAME);
            Files.setOwner(file, owner);
        }
    }
}

package io.pgbaton.pools.adapter.file;

import io.pgbaton.pools.domain.Fragment;
import io.pgbaton.pools.reconcile.FragmentFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stores PgBouncer's include file on disk. The file is replaced by writing a temporary file in the
 * same directory, syncing it and renaming it. Checking the existing file's epoch and renaming are
 * one atomic step under a {@link FragmentLock}. An existing file keeps its mode. A new one is
 * world-readable, because PgBouncer runs as another user and the file contains no secrets.
 */
public final class DiskFragment implements FragmentFile {

    private static final Set<PosixFilePermission> FIRST_MODE =
            PosixFilePermissions.fromString("rw-r--r--");

    private final Path file;
    private final Path temporary;

    /**
     * Creates an accessor for the given include file.
     *
     * @param instance the configurator's name, which gives each configurator its own temporary file
     */
    public DiskFragment(Path file, String instance) {
        this.file = file;
        this.temporary = file.resolveSibling("." + file.getFileName() + "." + instance + ".tmp");
    }

    @Override
    public String read() throws IOException {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw explained("read", e);
        }
    }

    @Override
    public synchronized boolean replace(Fragment fragment) throws IOException {
        write(fragment.text());
        try (FragmentLock held = FragmentLock.take(file)) {
            if (fragment.isOlderThan(read())) {
                return false;
            }
            Files.move(
                    temporary,
                    file,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            return true;
        } catch (FileSystemException e) {
            throw explained("replace", e);
        }
    }

    @Override
    public @Nullable Closeable tryLockRenewal() throws IOException {
        try {
            return FragmentLock.tryTake(
                    file.resolveSibling("." + file.getFileName() + ".renewal.lock"));
        } catch (FileSystemException e) {
            throw explained("lock", e);
        }
    }

    @Override
    public void syncDirectory() throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    @Override
    public synchronized void close() {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            // A leftover temporary file is harmless: the next replacement overwrites it.
        }
    }

    /** Writes the temporary file and syncs it to disk. */
    private void write(String text) throws IOException {
        try (FileChannel channel =
                FileChannel.open(
                        temporary,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            copyOwnerAndMode();
            channel.force(true);
        } catch (IOException e) {
            throw explained("write", e);
        }
    }

    /**
     * Gives the temporary file the mode and, if permitted, the owner of the file that it replaces.
     */
    private void copyOwnerAndMode() throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
        if (view == null) {
            return;
        }
        if (!Files.exists(file)) {
            view.setPermissions(FIRST_MODE);
            return;
        }
        PosixFileAttributes old = Files.readAttributes(file, PosixFileAttributes.class);
        view.setPermissions(old.permissions());
        try {
            view.setGroup(old.group());
            view.setOwner(old.owner());
        } catch (FileSystemException e) {
            // Only root may change a file's owner. Keep this service as the owner, with the old
            // file's mode.
            view.setPermissions(old.permissions());
        }
    }

    private IOException explained(String verb, IOException e) {
        String reason = e instanceof FileSystemException f ? f.getReason() : e.getMessage();
        return new IOException(
                "cannot %s the include file %s (%s); the old file is unchanged. Free disk space, or give this service's user write access to %s"
                        .formatted(
                                verb,
                                file,
                                reason == null ? e.getClass().getSimpleName() : reason,
                                file.getParent()),
                e);
    }
}

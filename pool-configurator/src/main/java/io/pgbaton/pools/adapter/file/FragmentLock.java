package io.pgbaton.pools.adapter.file;

import io.pgbaton.cluster.time.Wait;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file lock that serializes the configurators of one host. They hold one while they check and
 * replace an include file, so that a delayed configurator never overwrites a higher epoch with a
 * lower one (I7). The kernel releases the lock when its holder dies. The lock file is never
 * deleted, because two processes could then lock different files of the same name.
 */
record FragmentLock(FileChannel channel) implements Closeable {

    private static final Duration TIMEOUT = Duration.ofMillis(300);

    /**
     * Takes the lock. The wait is short, because the lock is held only for the duration of a
     * rename.
     *
     * @throws IOException if the lock is not released in time, which means that its holder is
     *     frozen
     */
    static FragmentLock take(Path file) throws IOException {
        Path path = file.resolveSibling("." + file.getFileName() + ".lock");
        return Wait.every(Duration.ofMillis(1))
                .until(TIMEOUT, () -> Optional.ofNullable(tryTake(path)), Optional::isPresent)
                .orElseThrow(() ->
                        new IOException(
                                "timed out waiting for another process to release the lock "
                                        + path
                                        + "; check whether a pool-configurator is frozen"));
    }

    /** Locks the given lock file, or returns null if it is already locked. */
    static @Nullable FragmentLock tryTake(Path path) throws IOException {
        FileChannel channel =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = channel.tryLock();
            return lock == null ? null : new FragmentLock(channel);
        } catch (OverlappingFileLockException e) {
            return null;
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
    }

    /** Releases the lock by closing its channel. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}

package io.pgbaton.pools.adapter.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * A file lock that serializes the configurators of one host while they check and replace an include
 * file, so that a delayed configurator never overwrites a higher epoch with a lower one (I7). The
 * kernel releases the lock when its holder dies. The lock file is never deleted, because two
 * processes could then lock different files of the same name.
 */
record FragmentLock(FileChannel channel) implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMillis(300);

    /**
     * Takes the lock. The wait is short, because the lock is held only for the duration of a
     * rename.
     *
     * @throws IOException if the lock is not released in time, which means that its holder is
     *     frozen
     */
    static FragmentLock take(Path file) throws IOException {
        Path path = file.resolveSibling("." + file.getFileName() + ".lock");
        FileChannel channel =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            long end = System.nanoTime() + PATIENCE.toNanos();
            while (!locked(channel)) {
                if (System.nanoTime() > end) {
                    throw new IOException(
                            "timed out waiting for another process to release the lock "
                                    + path
                                    + "; check whether a pool-configurator is frozen");
                }
                Thread.sleep(1);
            }
            return new FragmentLock(channel);
        } catch (InterruptedException e) {
            channel.close();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + path, e);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static boolean locked(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** Releases the lock by closing its channel. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}

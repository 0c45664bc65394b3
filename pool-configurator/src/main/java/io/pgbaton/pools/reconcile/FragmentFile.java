package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.Fragment;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The file that {@code pgbouncer.ini} includes. */
public interface FragmentFile extends AutoCloseable {

    /** Returns the file's content, or an empty string if the file does not exist. */
    String read() throws IOException;

    /**
     * Replaces the file atomically: a reader sees either the old or the new content, even after a
     * crash. Until {@link #syncDirectory} is called, a crash may undo the replacement.
     *
     * @return false if the file already has a higher epoch and was left unchanged (I7); no other
     *     configurator can write between that check and the rename
     */
    boolean replace(Fragment fragment) throws IOException;

    /** Makes the last replacement durable, so that it survives a crash. */
    void syncDirectory() throws IOException;

    /**
     * Takes the lock that serializes the deferred commands of the configurators that share this
     * file. It is independent of {@link #replace}, so its holder cannot delay a failover.
     *
     * @return null if another configurator holds the lock
     */
    @Nullable Closeable tryLockRenewal() throws IOException;

    /** Deletes the temporary file that an unfinished {@link #replace} may have left. */
    @Override
    void close();
}

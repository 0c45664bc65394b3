package io.pgbaton.cluster.store;

import java.time.Duration;

/**
 * An etcd lease that is renewed in the background, with a deadline for each renewal. Its validity
 * is measured by the holder's own monotonic clock: it ends {@code ttl} after the last acknowledged
 * renewal was <em>sent</em>, regardless of what etcd's callbacks report or when (I1).
 */
public interface Lease extends AutoCloseable {

    /** Returns the lease's ID in etcd. */
    long id();

    /** Returns how long the lease is guaranteed to remain valid; zero or negative if it is not. */
    Duration remaining();

    /**
     * Registers an action that runs once, soon after the lease is lost. It never runs after {@link
     * #close}.
     */
    void onLost(Runnable action);

    /** Ends the lease now, and revokes it in etcd if possible. */
    @Override
    void close();
}

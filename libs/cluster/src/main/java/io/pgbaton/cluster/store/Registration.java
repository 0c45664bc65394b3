package io.pgbaton.cluster.store;

import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Maintains this process's leased key in etcd, from which others learn that it is running and at
 * which address. A separate thread checks the lease every half second, and writes the key again
 * whenever the lease was lost.
 */
public final class Registration implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(Registration.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration TTL = Duration.ofSeconds(6);

    private final Store store;
    private final Runnable ensured;
    private final Thread thread;
    private @Nullable Lease lease;

    /**
     * Registers the process in the background until {@link #close} is called. Returns immediately.
     */
    public <T> Registration(Store store, Key<T> key, T value) {
        this(store, key, value, null);
    }

    /**
     * Registers the process in the background until {@link #close} is called, and also writes a
     * permanent key. Returns immediately.
     *
     * @param mark a key without a lease that gets the same value and remains after this process has
     *     stopped
     */
    public <T> Registration(Store store, Key<T> key, T value, @Nullable Key<T> mark) {
        this.store = store;
        this.ensured = () -> ensure(key, value, mark);
        this.thread = Thread.ofVirtual().name("registration").start(this::run);
    }

    private void run() {
        Wait.repeat(INTERVAL, ensured);
        release();
    }

    private <T> void ensure(Key<T> key, T value, @Nullable Key<T> mark) {
        Lease held = lease;
        if (held != null && held.remaining().isPositive()) {
            return;
        }
        release();
        try {
            Lease fresh = store.lease(TTL);
            lease = fresh;
            List<Change<?>> writes = new ArrayList<>();
            writes.add(new Change<>(key, revision(key), value, fresh.id()));
            if (mark != null) {
                writes.add(new Change<>(mark, revision(mark), value, 0));
            }
            if (store.commit(null, writes).isEmpty()) {
                release();
            }
        } catch (StoreUnavailable e) {
            LOG.warnf("could not register in etcd key=%s reason=%s", key.path(), e.getMessage());
            release();
        }
    }

    private long revision(Key<?> key) {
        return store.get(key).map(Versioned::modRevision).orElse(0L);
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private void release() {
        Lease old = lease;
        lease = null;
        if (old != null) {
            old.close();
        }
    }
}

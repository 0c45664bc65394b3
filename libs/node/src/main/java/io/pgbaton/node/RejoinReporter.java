package io.pgbaton.node;

import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the progress of a rewind or clone in etcd, for {@code pgbaton status} and for the
 * decider, which then keeps waiting for the node's restart. Work that ends within the first
 * interval is not published. The work never depends on etcd accepting the key.
 */
final class RejoinReporter implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TTL = Duration.ofSeconds(15);

    private final Store store;
    private final Key<RejoinProgress> key;
    private final Supplier<RejoinProgress> progress;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;
    private @Nullable Lease lease;
    private @Nullable RejoinProgress published;

    RejoinReporter(Store store, Key<RejoinProgress> key, Supplier<RejoinProgress> progress) {
        this.store = store;
        this.key = key;
        this.progress = progress;
        this.thread = Thread.ofVirtual().name("rejoin-progress").start(this::report);
    }

    private void report() {
        try {
            while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                publish();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            closeLease();
        }
    }

    private synchronized void closeLease() {
        if (lease != null) {
            lease.close();
        }
    }

    /** Publishes the progress now. */
    synchronized void publish() {
        try {
            Lease held = lease;
            if (held == null || !held.remaining().isPositive()) {
                if (held != null) {
                    held.close();
                }
                held = store.lease(TTL);
                lease = held;
                published = null;
            }
            RejoinProgress now = progress.get();
            if (!now.equals(published)
                    && store.commit(
                                    null,
                                    List.of(
                                            Change.put(key, store.get(key), now)
                                                    .withLease(held.id())))
                            .isPresent()) {
                published = now;
            }
        } catch (StoreUnavailable e) {
            published = null;
        }
    }

    /** Removes the key. If etcd does not respond, the key expires instead. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join(INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

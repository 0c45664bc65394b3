package io.pgbaton.cluster.store;

import io.pgbaton.cluster.store.Store.KeyChange;
import io.pgbaton.cluster.store.Store.RawEntry;
import io.pgbaton.cluster.store.Store.Snapshot;
import io.pgbaton.cluster.time.MainLoops;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory cache of the etcd keys under a prefix. A watch delivers changes promptly, and a
 * periodic listing catches anything that the watch missed. While etcd is unavailable, the cache
 * keeps its last state, which {@link #answers} and {@link #age} indicate.
 *
 * <p>Either call {@link #startSyncing} to update the cache on its own thread, or call {@link #read}
 * periodically from a single thread. All other methods are thread-safe.
 */
public final class EtcdCache implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EtcdCache.class);
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);

    /** The interval between checks of whether etcd responds. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Receives notifications on the cache's threads, and must not block them. */
    @FunctionalInterface
    public interface Listener {

        /** Called when keys have changed. The calls are made in order, one at a time. */
        void changed(ChangeBatch changes);

        /**
         * Called when etcd has come back with older data or none, before the cache changes. This
         * method may block. If it throws {@link StoreUnavailable}, it is called again soon.
         */
        default void lost() {}

        /** Called after the keys were listed, or when etcd does not respond. */
        default void polled() {}
    }

    /**
     * A batch of changes that were detected together. It never has only a part of a transaction.
     *
     * @param revision the etcd revision up to which no change is missing
     * @param fromScratch whether etcd has lost data; the batch then reports every key that etcd
     *     lacks as deleted, and repeats every key that it has
     */
    public record ChangeBatch(long revision, boolean fromScratch, List<KeyChange> changes) {}

    private final Store store;
    private final String prefix;
    private final Listener listener;
    private final KnownKeys keys = new KnownKeys();
    private final Queue<ChangeBatch> unreported = new ArrayDeque<>();
    private final Semaphore due = new Semaphore(1);
    private final AtomicLong calls = new AtomicLong();
    private boolean reporting;
    private boolean onDataLoss;

    /** The generation number of the current watch. Late events from a closed watch are ignored. */
    private int watches;

    private @Nullable AutoCloseable watch;
    private @Nullable Thread thread;
    private boolean closed;
    private volatile boolean loaded;
    private volatile boolean answers;
    private volatile @Nullable String refusal;
    private volatile long contactAt;
    private long readAt;
    private boolean unavailable;
    private volatile long servedCalls;

    /**
     * Creates an empty cache, without reading etcd yet.
     *
     * @param prefix the prefix of the keys to cache; it ends in {@code /}, or is the full path of
     *     one key
     */
    public EtcdCache(Store store, String prefix, Listener listener) {
        this.store = store;
        this.prefix = prefix;
        this.listener = listener;
    }

    /**
     * Starts a thread that keeps the cache up to date. Returns immediately, even if etcd is
     * unavailable.
     *
     * @param every the interval between listings while etcd is healthy
     */
    public synchronized void startSyncing(Duration every) {
        if (!closed) {
            thread =
                    Thread.ofVirtual()
                            .name("replica " + prefix)
                            .start(() -> MainLoops.shared().watch(advance -> run(every, advance)));
        }
    }

    /** Lists the keys now, and returns whether etcd responded. */
    public boolean read() {
        readAt = System.nanoTime();
        due.drainPermits();
        long served = calls.get();
        try {
            take(list());
        } catch (StoreUnavailable e) {
            if (!unavailable) {
                unavailable = true;
                LOG.infof(
                        "etcd is unavailable, keeping cached state prefix=%s reason=%s",
                        prefix, e.getMessage());
            }
            answers = false;
            refusal = e instanceof StoreAccessDenied ? e.getMessage() : null;
            listener.polled();
            return false;
        }
        servedCalls = served;
        unavailable = false;
        refusal = null;
        loaded = true;
        answers = true;
        contact();
        listener.polled();
        return true;
    }

    /**
     * Lists the keys if the last attempt is at least the given time ago, or if a refresh has been
     * requested since, for example by the watch.
     */
    public void readIfDue(Duration every) {
        if (due.availablePermits() > 0 || System.nanoTime() - readAt >= every.toNanos()) {
            read();
        }
    }

    /** Requests that all keys be read again soon. */
    public void refresh() {
        calls.incrementAndGet();
        due.release();
    }

    /** Returns whether all keys have been read at least once. */
    public boolean loaded() {
        return loaded;
    }

    /** Returns whether the keys have been read and no refresh has been requested since. */
    public boolean current() {
        return loaded && servedCalls == calls.get();
    }

    /** Returns whether etcd currently responds. */
    public boolean isReachable() {
        return answers;
    }

    /**
     * Returns why etcd denies access to these keys; null if it allows access or does not respond.
     */
    public @Nullable String accessDenial() {
        return refusal;
    }

    /** Returns the time since etcd last responded, or a very long duration if it never has. */
    public Duration age() {
        return loaded
                ? Duration.ofNanos(System.nanoTime() - contactAt)
                : Duration.ofSeconds(Integer.MAX_VALUE);
    }

    /** Returns the cached entry for a path, if there is one. */
    public synchronized Optional<RawEntry> entryAt(String path) {
        return Optional.ofNullable(keys.at(path));
    }

    /** Returns the cached entries under a prefix, sorted by path. */
    public synchronized List<RawEntry> entriesUnder(String part) {
        return keys.below(part);
    }

    /** Stops the cache's thread and its watch. The listener receives no further notifications. */
    @Override
    public void close() {
        Thread running;
        synchronized (this) {
            closed = true;
            running = thread;
        }
        if (running != null) {
            running.interrupt();
        }
        closeWatch();
    }

    private void run(Duration every, Runnable advance) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                advance.run();
                await(read() ? every : RETRY_DELAY);
            }
        } catch (InterruptedException e) {
            LOG.debugf("etcd cache closed prefix=%s", prefix);
        }
    }

    /** Waits until the next listing is due or a refresh is requested. */
    private void await(Duration pause) throws InterruptedException {
        long end = System.nanoTime() + pause.toNanos();
        while (true) {
            long slice = Math.min(POLL_INTERVAL.toNanos(), end - System.nanoTime());
            if (slice <= 0 || due.tryAcquire(slice, TimeUnit.NANOSECONDS)) {
                return;
            }
            if (store.health().quorum()) {
                contact();
                if (!answers) {
                    return;
                }
            } else if (answers) {
                answers = false;
                listener.polled();
            }
        }
    }

    private void contact() {
        contactAt = System.nanoTime();
    }

    /**
     * Lists the keys and checks for data loss in etcd. Unless data was lost, a listing is never
     * older than the state known before it was requested.
     */
    private Snapshot list() {
        long known;
        synchronized (this) {
            known = keys.highestRevision();
        }
        Snapshot list = store.list(prefix);
        boolean nowLost;
        synchronized (this) {
            if (!onDataLoss && keys.showsDataLoss(list, known)) {
                onDataLoss = true;
                LOG.warnf(
                        "etcd has lost data prefix=%s revision=%d known=%d",
                        prefix, list.revision(), known);
            }
            nowLost = onDataLoss;
        }
        if (nowLost) {
            closeWatch();
            notifyLoss();
        }
        return list;
    }

    private void notifyLoss() {
        try {
            listener.lost();
        } catch (StoreUnavailable e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.errorf(e, "etcd cache listener failed prefix=%s", prefix);
        }
    }

    private void take(Snapshot list) {
        synchronized (this) {
            if (closed) {
                return;
            }
            List<KeyChange> changes = onDataLoss ? keys.resetTo(list) : keys.apply(list);
            if (onDataLoss || !changes.isEmpty()) {
                unreported.add(new ChangeBatch(list.revision(), onDataLoss, changes));
            }
            onDataLoss = false;
        }
        notifyListener();
        openWatch(list.revision() + 1);
    }

    private void openWatch(long from) {
        int number;
        synchronized (this) {
            if (watch != null || closed) {
                return;
            }
            number = watches;
        }
        AutoCloseable opened =
                store.watch(prefix, from, changes -> changed(number, changes), this::refresh);
        synchronized (this) {
            watch = opened;
            if (!closed) {
                return;
            }
        }
        closeWatch();
    }

    private void closeWatch() {
        AutoCloseable open;
        synchronized (this) {
            watches++;
            open = watch;
            watch = null;
        }
        if (open != null) {
            try {
                open.close();
            } catch (Exception e) {
                LOG.debugf(e, "could not close etcd watch prefix=%s", prefix);
            }
        }
    }

    /**
     * Applies a whole transaction at once. A pool that saw a new topology without the journal that
     * was opened with it would resume its clients too early.
     */
    private void changed(int number, List<KeyChange> transaction) {
        contact();
        synchronized (this) {
            List<KeyChange> applied = new ArrayList<>();
            for (KeyChange change : transaction) {
                if (number == watches && keys.apply(change)) {
                    applied.add(change);
                }
            }
            if (applied.isEmpty()) {
                return;
            }
            unreported.add(new ChangeBatch(applied.getFirst().modRevision(), false, applied));
        }
        notifyListener();
    }

    /**
     * Delivers the queued changes to the listener. Only one thread delivers at a time, including
     * changes that other threads queue meanwhile, which preserves their order.
     */
    private void notifyListener() {
        while (true) {
            ChangeBatch next;
            synchronized (this) {
                next = reporting ? null : unreported.poll();
                if (next == null) {
                    return;
                }
                reporting = true;
            }
            try {
                listener.changed(next);
            } catch (RuntimeException e) {
                LOG.errorf(
                        e,
                        "etcd cache listener failed prefix=%s revision=%d",
                        prefix,
                        next.revision());
            } finally {
                synchronized (this) {
                    reporting = false;
                }
            }
        }
    }
}

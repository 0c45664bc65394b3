package io.pgbaton.cluster.store;

import io.pgbaton.cluster.time.MainLoops;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs this process's part in the leader election for a cluster's decider, repeatedly, until it is
 * closed.
 *
 * <ol>
 *   <li>While the leader key exists, another process is the leader. Wait for the key's deletion
 *       with a watch, and poll slowly in case the watch delivers no events.
 *   <li>Once the key is absent, acquire a <em>new</em> lease and create the key with that lease, in
 *       a transaction that succeeds only if the key is still absent.
 *   <li>If elected, the key's create revision is the fencing token (I1). The term lasts until the
 *       lease is lost or the key is replaced.
 *   <li>If the transaction gets no response, read the key back. If the outcome is still unknown,
 *       revoke the lease, which deletes the key or prevents its creation, and start again.
 * </ol>
 */
public final class LeaderElection implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(LeaderElection.class);
    private static final Duration SLOW_TIMER = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    /**
     * Receives the start and end of each term, one call at a time, on the election's virtual
     * thread.
     */
    public interface Listener {

        /**
         * Called when this process is elected. The listener should return quickly, and must check
         * the lease before every step that it takes as leader.
         */
        void onElected(LeaderGuard leaderGuard, Lease lease);

        /** Called when the term ends, because the lease was lost or the election was closed. */
        void onLost();
    }

    private final Store store;
    private final Key<Member> key;
    private final String id;
    private final String address;
    private final Duration ttl;
    private final Listener listener;
    private final Duration slowTimer;
    private final Semaphore wake = new Semaphore(0);
    private final Thread thread;
    private volatile boolean closed;
    private @Nullable AutoCloseable watch;

    /**
     * Creates an election for a cluster's decider.
     *
     * @param cluster the cluster's name
     * @param id this process's configured name
     * @param address {@code host:port} of this process's HTTP interface
     * @param ttl the time to live of the lease, in whole seconds
     */
    public LeaderElection(
            Store store,
            String cluster,
            String id,
            String address,
            Duration ttl,
            Listener listener) {
        this(store, Key.decider(cluster), id, address, ttl, listener);
    }

    /**
     * Creates an election for a leader other than a decider. The leader is the process that holds
     * the given key.
     */
    public LeaderElection(
            Store store,
            Key<Member> key,
            String id,
            String address,
            Duration ttl,
            Listener listener) {
        this(store, key, id, address, ttl, SLOW_TIMER, listener);
    }

    /**
     * Creates an election with a custom polling interval.
     *
     * @param slowTimer the interval at which the key is checked even without a watch event
     */
    LeaderElection(
            Store store,
            Key<Member> key,
            String id,
            String address,
            Duration ttl,
            Duration slowTimer,
            Listener listener) {
        this.store = store;
        this.key = key;
        this.id = id;
        this.address = address;
        this.ttl = ttl;
        this.slowTimer = slowTimer;
        this.listener = listener;
        this.thread =
                Thread.ofVirtual()
                        .name("election " + key.path())
                        .unstarted(() -> MainLoops.shared().watch(this::run));
    }

    /** Joins the election in the background, and returns immediately. */
    public void start() {
        thread.start();
    }

    /**
     * Leaves the election. If this process is the leader, its key is deleted, so that another
     * process is elected without delay.
     */
    @Override
    public void close() {
        closed = true;
        wake.release();
        if (thread.getState() == Thread.State.NEW) {
            return;
        }
        try {
            thread.join(Duration.ofSeconds(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Runnable advance) {
        while (!closed) {
            advance.run();
            try {
                takePart();
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "cannot join leader election, etcd is unavailable key=%s reason=%s",
                        key.path(), e.getMessage());
                sleep(RETRY_DELAY);
            } catch (RuntimeException e) {
                LOG.errorf(e, "leader election failed key=%s", key.path());
                sleep(RETRY_DELAY);
            }
        }
        closeQuietly(watch);
    }

    private void takePart() {
        wake.drainPermits();
        Store.Snapshot now = store.list(key.path());
        if (watch == null) {
            watch = store.watch(key.path(), now.revision() + 1, _ -> wake.release(), wake::release);
        }
        if (now.entries().stream().anyMatch(entry -> entry.path().equals(key.path()))) {
            sleep(slowTimer);
            return;
        }
        try (Lease lease = store.lease(ttl)) {
            OptionalLong token = create(lease);
            if (token.isPresent()) {
                serve(new LeaderGuard(key, token.getAsLong()), lease);
            }
        }
    }

    /**
     * Creates the leader key, and returns the fencing token; empty if another process was faster.
     */
    private OptionalLong create(Lease lease) {
        boolean decider = key.path().startsWith(Key.clustersPrefix());
        Member self = new Member(id, address, Instant.now(), decider ? true : null);
        try {
            return store.commit(null, List.of(Change.create(key, self).withLease(lease.id())));
        } catch (StoreUnavailable e) {
            Optional<Versioned<Member>> found = store.get(key);
            return found.isPresent() && found.get().value().equals(self)
                    ? OptionalLong.of(found.get().createRevision())
                    : OptionalLong.empty();
        }
    }

    private void serve(LeaderGuard leaderGuard, Lease lease) {
        LOG.infof("elected leader key=%s token=%d", key.path(), leaderGuard.token());
        lease.onLost(wake::release);
        listener.onElected(leaderGuard, lease);
        while (!closed && lease.remaining().isPositive() && stillOurs(leaderGuard)) {
            sleep(slowTimer);
        }
        LOG.infof("leadership ended key=%s token=%d", key.path(), leaderGuard.token());
        listener.onLost();
    }

    /**
     * Returns whether the leader key is still the one that this process created. Returns true if
     * etcd is unavailable, because the lease ends the term in any case.
     */
    private boolean stillOurs(LeaderGuard leaderGuard) {
        try {
            return store.get(key)
                    .filter(k -> k.createRevision() == leaderGuard.token())
                    .isPresent();
        } catch (StoreUnavailable e) {
            return true;
        }
    }

    private void sleep(Duration atMost) {
        try {
            if (wake.tryAcquire(atMost.toNanos(), TimeUnit.NANOSECONDS)) {
                wake.drainPermits();
            }
        } catch (InterruptedException e) {
            closed = true;
            Thread.currentThread().interrupt();
        }
    }

    private static void closeQuietly(@Nullable AutoCloseable watch) {
        try {
            if (watch != null) {
                watch.close();
            }
        } catch (Exception e) {
            LOG.debugf(e, "could not close etcd watch");
        }
    }
}

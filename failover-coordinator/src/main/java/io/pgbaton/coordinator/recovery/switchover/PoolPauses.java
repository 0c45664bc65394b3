package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.EtcdCache;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PausedPool;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.recovery.Deadline;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the pool-configurators to report in etcd that their pools are paused: clients are
 * queued, and no transaction is running.
 */
public final class PoolPauses {

    /**
     * The interval for reading the keys again, which limits the delay if the etcd watch delivers
     * nothing.
     */
    private static final Duration RELIST_INTERVAL = Duration.ofMillis(200);

    private final Store store;
    private final String prefix;
    private final Supplier<Set<String>> outOfService;

    /** Creates an instance that waits for all pools. */
    public PoolPauses(Store store, String cluster) {
        this(store, cluster, Set::of);
    }

    /**
     * Creates an instance that does not wait for pools that are out of service.
     *
     * @param outOfService the pools that receive no new clients. Their running transactions are
     *     still waited for on the primary.
     */
    public PoolPauses(Store store, String cluster, Supplier<Set<String>> outOfService) {
        this.outOfService = outOfService;
        this.store = store;
        this.prefix = Key.pausesPrefix(cluster);
    }

    /**
     * Starts watching for pause reports. Call this before the pools are asked to pause, so that the
     * watch is open when they report.
     */
    public PauseWatch startWatching() {
        return new PauseWatch();
    }

    /** Returns the message for aborting a switchover because these pools have not paused. */
    public static String notPausedMessage(Set<String> pools) {
        return "pool "
                + String.join(", ", pools)
                + " did not pause in time: it still has a running transaction, or its pool-configurator is not running";
    }

    /**
     * Returns the message of {@link #notPausedMessage(Set)}, followed by the transactions that are
     * running on the primary, if any.
     */
    public static String notPausedMessage(
            Set<String> pools, ClientTransactions transactions, String advice) {
        try {
            return notPausedMessage(pools)
                    + transactions
                            .describe(transactions.now())
                            .map(running -> "; running: " + running + "; " + advice)
                            .orElse("");
        } catch (NodeException e) {
            return "%s; the running transactions could not be listed (%s); %s"
                    .formatted(notPausedMessage(pools), e.getMessage(), advice);
        }
    }

    /** A watch on the pause reports of the pools. */
    public final class PauseWatch implements AutoCloseable {

        private final Semaphore changes = new Semaphore(0);
        private final EtcdCache cache = new EtcdCache(store, prefix, found -> changes.release());

        private PauseWatch() {
            cache.read();
        }

        /**
         * Waits until every pool that can queue clients has paused, and throws {@link
         * SwitchoverAborted} if the deadline passes first.
         */
        public void await(ClusterSpec spec, Epoch epoch, Deadline deadline)
                throws SwitchoverAborted {
            Set<String> missing = awaitOrListUnpaused(spec, epoch, deadline);
            if (!missing.isEmpty()) {
                throw new SwitchoverAborted(notPausedMessage(missing));
            }
        }

        /**
         * Waits until every pool that can queue clients has paused, and returns those that have not
         * by the deadline.
         */
        public Set<String> awaitOrListUnpaused(ClusterSpec spec, Epoch epoch, Deadline deadline)
                throws SwitchoverAborted {
            Set<String> missing =
                    spec.pools().stream()
                            .filter(ClusterSpec.Pool::queues)
                            .map(ClusterSpec.Pool::name)
                            .collect(Collectors.toCollection(TreeSet::new));
            while (true) {
                missing.removeAll(outOfService.get());
                missing.removeIf(pool -> epoch.equals(paused(pool)));
                if (missing.isEmpty() || deadline.passed()) {
                    return missing;
                }
                awaitNews(deadline);
            }
        }

        private void awaitNews(Deadline deadline) throws SwitchoverAborted {
            try {
                long bound = Math.min(deadline.remainingNanos(), RELIST_INTERVAL.toNanos());
                if (!changes.tryAcquire(bound, TimeUnit.NANOSECONDS)) {
                    cache.read();
                }
                changes.drainPermits();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SwitchoverAborted("interrupted while the pools were pausing");
            }
        }

        private @Nullable Epoch paused(String pool) {
            return cache.entryAt(prefix + pool)
                    .map(entry -> store.read(entry, PausedPool.class).value().epoch())
                    .orElse(null);
        }

        @Override
        public void close() {
            cache.close();
        }
    }
}

package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PausedPool;
import io.pgbaton.cluster.store.Replica;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the pools' configurators to say, in the store, that their clients queue and that no
 * transaction of theirs runs any more.
 */
public final class PoolPauses {

    /** A watch that is mute costs no more than this. */
    private static final Duration LIST_AGAIN = Duration.ofMillis(200);

    private final Store store;
    private final String prefix;
    private final Supplier<Set<String>> outOfService;

    /** Waits for all pools. */
    public PoolPauses(Store store, String cluster) {
        this(store, cluster, Set::of);
    }

    /**
     * @param outOfService the pools that are not waited for, because they receive no new clients.
     *     Their running transactions are still waited for on the primary.
     */
    public PoolPauses(Store store, String cluster, Supplier<Set<String>> outOfService) {
        this.outOfService = outOfService;
        this.store = store;
        this.prefix = Key.pausesPrefix(cluster);
    }

    /** Begins to look; before the pools are asked, so that their answer finds an open watch. */
    public Look look() {
        return new Look();
    }

    /** The reason to give up for pools that have not paused. */
    public static String notPaused(Set<String> pools) {
        return "pool "
                + String.join(", ", pools)
                + " did not pause in time: a transaction in it does not end, or its pool-configurator does not run";
    }

    /** The same, with the transactions that run on the primary now, if there are any. */
    public static String notPaused(
            Set<String> pools, ClientTransactions transactions, String advice) {
        try {
            return notPaused(pools)
                    + transactions
                            .describe(transactions.now())
                            .map(running -> "; running: " + running + "; " + advice)
                            .orElse("");
        } catch (NodeException e) {
            return "%s; the running transactions could not be listed (%s); %s"
                    .formatted(notPaused(pools), e.getMessage(), advice);
        }
    }

    /** What the pools have said so far. */
    public final class Look implements AutoCloseable {

        private final Semaphore news = new Semaphore(0);
        private final Replica replica = new Replica(store, prefix, found -> news.release());

        private Look() {
            replica.read();
        }

        /** Waits for every pool whose clients can queue. */
        public void await(ClusterSpec spec, Epoch epoch, Deadline deadline) throws GivenUp {
            Set<String> missing = missing(spec, epoch, deadline);
            if (!missing.isEmpty()) {
                throw new GivenUp(notPaused(missing));
            }
        }

        /** Waits likewise, and returns the pools that have not paused by the deadline. */
        public Set<String> missing(ClusterSpec spec, Epoch epoch, Deadline deadline)
                throws GivenUp {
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

        private void awaitNews(Deadline deadline) throws GivenUp {
            try {
                long bound = Math.min(deadline.leftNanos(), LIST_AGAIN.toNanos());
                if (!news.tryAcquire(bound, TimeUnit.NANOSECONDS)) {
                    replica.read();
                }
                news.drainPermits();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new GivenUp("interrupted while the pools were pausing");
            }
        }

        private @Nullable Epoch paused(String pool) {
            return replica.at(prefix + pool)
                    .map(entry -> store.read(entry, PausedPool.class).value().epoch())
                    .orElse(null);
        }

        @Override
        public void close() {
            replica.close();
        }
    }
}

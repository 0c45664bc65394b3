package io.pgbaton.coordinator.kubernetes;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.context.PoolPods;
import io.pgbaton.coordinator.context.PoolPods.PoolPod;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.kubernetes.PoolAdmission.Health;
import io.pgbaton.coordinator.kubernetes.PoolAdmission.Pool;
import io.pgbaton.events.PoolObserved;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps failed and outdated pools out of their Service (decision 0128). Kubernetes alone needs
 * about 50 s to notice a dead host, and knows nothing of epochs. Used by one thread.
 */
final class PoolEndpoints {

    private static final Logger LOG = Logger.getLogger(PoolEndpoints.class);

    /**
     * The interval at which the Service's selector is set again while pools are withdrawn. A
     * deployment tool may restore the manifest's selector at any time.
     */
    private static final Duration REAPPLY_INTERVAL = Duration.ofSeconds(5);

    private final Store store;
    private final PoolFeed feed;
    private final PoolPods pods;
    private final Timers timers;
    private final PoolAdmission admission = new PoolAdmission();

    /** The epoch that etcd last reported for each pool. */
    private final Map<String, Epoch> applied = new HashMap<>();

    /** Whether each Service was last set to exclude withdrawn pods. */
    private final Map<String, Boolean> excluding = new HashMap<>();

    /**
     * @param nanoTime a monotonic clock
     */
    PoolEndpoints(Store store, PoolFeed feed, PoolPods pods, LongSupplier nanoTime) {
        this.store = store;
        this.feed = feed;
        this.pods = pods;
        this.timers = new Timers(nanoTime);
    }

    /** Updates the labels and the Service for the epoch of the current topology. */
    void reconcile(ClusterSpec spec, Epoch epoch) throws IOException {
        List<Pool> pools = new ArrayList<>();
        for (ClusterSpec.Pool pool : spec.pools()) {
            Optional<PoolPod> pod = pods.pod(pool.name());
            if (pod.isPresent()) {
                pools.add(new Pool(pool.name(), pod.get(), health(spec, pool.name(), epoch)));
            }
        }
        feed.setOutOfService(outOfService(spec, pools));
        Set<String> withdrawn = admission.poolsToWithdraw(pools);
        // Readmit pools before withdrawing others, so that the Service is not empty between two
        // requests.
        pools.sort(Comparator.comparing(pool -> withdrawn.contains(pool.name())));
        for (Pool pool : pools) {
            boolean wanted = withdrawn.contains(pool.name());
            if (wanted != pool.pod().withdrawn()) {
                pods.setWithdrawn(pool.name(), wanted);
                LOG.infof(
                        "pool pod label updated pool=%s accepts-clients=%s health=%s",
                        pool.name(), !wanted, pool.health());
            }
        }
        for (Pool pool : pools) {
            select(pool.pod().service(), !withdrawn.isEmpty());
        }
    }

    private void select(@Nullable String service, boolean exclude) throws IOException {
        if (service == null) {
            return;
        }
        if (!Objects.equals(excluding.get(service), exclude)
                || (exclude && timers.isDue(service))) {
            // A request that fails may still have been applied.
            excluding.remove(service);
            pods.excludeWithdrawn(service, exclude);
            excluding.put(service, exclude);
            timers.postpone(service, REAPPLY_INTERVAL);
        }
    }

    /**
     * Returns the pools that get no clients from the Service, and each pgpool-II that is used only
     * by such pools.
     */
    private static Set<String> outOfService(ClusterSpec spec, List<Pool> pools) {
        Set<String> out = new HashSet<>();
        pools.stream()
                .filter(pool -> !pool.pod().ready() || pool.pod().withdrawn())
                .forEach(pool -> out.add(pool.name()));
        Map<String, Boolean> unused = new HashMap<>();
        for (ClusterSpec.Pool pool : spec.pools()) {
            if (pool.via() != null) {
                unused.merge(pool.via(), out.contains(pool.name()), Boolean::logicalAnd);
            }
        }
        unused.values().removeIf(value -> !value);
        out.addAll(unused.keySet());
        return out;
    }

    /**
     * Returns a pool's health. A majority of the health-monitors decides, because a monitor that
     * failed together with the pool last reported it as reachable.
     */
    private Health health(ClusterSpec spec, String pool, Epoch epoch) {
        List<PoolObserved> seen = feed.fresh().stream().filter(o -> o.pool().equals(pool)).toList();
        long answered = seen.stream().filter(PoolObserved::reachable).count();
        Epoch routed = routedEpoch(spec, pool, epoch);
        if (routed != null && routed.compareTo(epoch) < 0) {
            return Health.OUTDATED;
        }
        if (answered < seen.size() - answered) {
            return Health.UNREACHABLE;
        }
        return routed == null || seen.isEmpty() ? Health.UNKNOWN : Health.HEALTHY;
    }

    /**
     * Returns the epoch whose routing a pool last applied, or null if it is unknown. Reads etcd
     * only until the pool has reached the current epoch.
     */
    private @Nullable Epoch routedEpoch(ClusterSpec spec, String pool, Epoch current) {
        if (!current.equals(applied.get(pool))) {
            applied.remove(pool);
            try {
                store.get(Key.pool(spec.name(), pool))
                        .ifPresent(found -> applied.put(pool, found.value().epoch()));
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "failed to read the pool's epoch from etcd pool=%s reason=%s",
                        pool, e.getMessage());
            }
        }
        return applied.get(pool);
    }
}

package io.pgbaton.coordinator.adapter;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.EtcdCache;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.util.Optional;

/**
 * A continuously updated cache of the fleet ledger (the clusters that recently failed over), so
 * that a failover does not wait for a read from etcd. The cached value may be a few milliseconds
 * old; a write based on an outdated value fails, because the revision has changed. Thread-safe.
 */
public final class FleetFeed implements AutoCloseable {

    private static final Duration RELIST_INTERVAL = Duration.ofSeconds(10);

    private final Store store;
    private final EtcdCache cache;

    public FleetFeed(Store store) {
        this.store = store;
        this.cache = new EtcdCache(store, Key.fleet().path(), changes -> {});
    }

    /** Starts watching etcd. Returns immediately, even if etcd is unreachable. */
    public void start() {
        cache.startSyncing(RELIST_INTERVAL);
    }

    /**
     * Returns the fleet ledger from the cache, or from etcd if the cache may be out of date.
     *
     * @throws StoreUnavailable if etcd has to be read and is unavailable
     */
    public Optional<Versioned<FleetLedger>> currentLedger() {
        return cache.current()
                ? cache.entryAt(Key.fleet().path())
                        .map(entry -> store.read(entry, FleetLedger.class))
                : store.get(Key.fleet());
    }

    /** Reloads the cache after etcd has lost data. */
    public void reloadAfterDataLoss() {
        cache.refresh();
    }

    @Override
    public void close() {
        cache.close();
    }
}

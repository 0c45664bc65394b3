package io.pgbaton.pools.adapter.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.EtcdCache;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.pools.reconcile.ViaPool;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows, in etcd, the applied epoch of the pool through which another pool routes. The record is
 * also polled every second, because clients may be waiting for it.
 */
public final class StoredViaPool implements ViaPool {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Store store;
    private final Key<AppliedPool> key;
    private volatile @Nullable EtcdCache cache;

    public StoredViaPool(Store store, Key<AppliedPool> key) {
        this.store = store;
        this.key = key;
    }

    @Override
    public void follow(Consumer<Epoch> onRouted) {
        EtcdCache followed = new EtcdCache(store, key.path(), changes -> notifyRouted(onRouted));
        cache = followed;
        followed.startSyncing(POLL_INTERVAL);
    }

    private void notifyRouted(Consumer<Epoch> onRouted) {
        EtcdCache followed = cache;
        if (followed != null) {
            followed.entryAt(key.path())
                    .map(entry -> store.read(entry, AppliedPool.class).value().epoch())
                    .ifPresent(onRouted);
        }
    }

    @Override
    public void close() {
        EtcdCache followed = cache;
        if (followed != null) {
            followed.close();
        }
    }
}

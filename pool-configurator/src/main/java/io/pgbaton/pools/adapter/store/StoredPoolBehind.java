package io.pgbaton.pools.adapter.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Replica;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.pools.reconcile.PoolBehind;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Follows, in etcd, the applied epoch of the pool through which another pool routes. The record is
 * also polled every second, because clients may be waiting for it.
 */
public final class StoredPoolBehind implements PoolBehind {

    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Store store;
    private final Key<AppliedPool> key;
    private volatile @Nullable Replica replica;

    public StoredPoolBehind(Store store, Key<AppliedPool> key) {
        this.store = store;
        this.key = key;
    }

    @Override
    public void follow(Consumer<Epoch> led) {
        Replica followed = new Replica(store, key.path(), news -> tell(led));
        replica = followed;
        followed.follow(LOOK);
    }

    private void tell(Consumer<Epoch> led) {
        Replica followed = replica;
        if (followed != null) {
            followed.at(key.path())
                    .map(entry -> store.read(entry, AppliedPool.class).value().epoch())
                    .ifPresent(led);
        }
    }

    @Override
    public void close() {
        Replica followed = replica;
        if (followed != null) {
            followed.close();
        }
    }
}

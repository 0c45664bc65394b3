package io.pgbaton.pools.adapter.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.pools.domain.Target;
import io.pgbaton.pools.reconcile.AppliedEpochs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Stores a pool's applied epoch in etcd, guarded by the key's mod revision. */
public final class StoredEpochs implements AppliedEpochs {

    private final Store store;
    private final Key<AppliedPool> key;
    private final String instance;

    /**
     * Creates an accessor for one pool's applied epoch.
     *
     * @param instance the name of this configurator, recorded for information only
     */
    public StoredEpochs(Store store, Key<AppliedPool> key, String instance) {
        this.store = store;
        this.key = key;
        this.instance = instance;
    }

    @Override
    public Epoch highest() {
        return read().map(v -> v.value().epoch()).orElse(Epoch.NONE);
    }

    @Override
    public boolean raise(Target target) {
        AppliedPool next =
                new AppliedPool(target.epoch(), target.endpoint(), instance, Instant.now());
        while (true) {
            Optional<Versioned<AppliedPool>> old = read();
            if (old.isPresent() && covers(old.get().value(), target)) {
                return false;
            }
            if (store.commit(null, List.of(Change.put(key, old, next))).isPresent()) {
                return true;
            }
        }
    }

    /**
     * Returns whether the stored record makes recording the target unnecessary. The address is
     * compared too, because it changes within an epoch if the cluster file starts routing the pool
     * through another pool.
     */
    private static boolean covers(AppliedPool applied, Target target) {
        int above = applied.epoch().compareTo(target.epoch());
        return above > 0 || above == 0 && applied.target().equals(target.endpoint());
    }

    private Optional<Versioned<AppliedPool>> read() {
        return store.get(key);
    }
}

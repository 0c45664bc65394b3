package io.pgbaton.pools.adapter.store;

import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.ManualPoolOverride;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.pools.reconcile.ManualChanges;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Stores a pool's manually paused databases or detached standbys in etcd. The last writer wins: all
 * configurators observe the same pool, so the last writer has the latest information.
 */
public final class StoredMaintenance implements ManualChanges {

    private final Store store;
    private final Key<ManualPoolOverride> key;
    private final String instance;

    /**
     * Creates an accessor for one pool's maintenance record.
     *
     * @param instance the name of this configurator, recorded for information only
     */
    public StoredMaintenance(Store store, Key<ManualPoolOverride> key, String instance) {
        this.store = store;
        this.key = key;
        this.instance = instance;
    }

    @Override
    public Set<String> names() {
        return store.get(key).map(found -> Set.copyOf(found.value().names())).orElse(Set.of());
    }

    @Override
    public void replace(Set<String> names) {
        Optional<Versioned<ManualPoolOverride>> found = store.get(key);
        ManualPoolOverride next =
                new ManualPoolOverride(new TreeSet<>(names), instance, Instant.now());
        Optional<Change<ManualPoolOverride>> change =
                names.isEmpty()
                        ? found.map(old -> Change.delete(key, old))
                        : Optional.of(Change.put(key, found, next));
        change.ifPresent(c -> store.commit(null, List.of(c)));
    }
}

package io.pgbaton.pools.adapter.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PausedPool;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.pools.reconcile.PauseRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Records in etcd that a pool is paused for an epoch, and never replaces the record with a lower
 * epoch. Because clients are waiting during the write, it is first tried with the last known
 * revision, and the key is read only if that revision is stale. Calls must not overlap.
 */
public final class StoredPauses implements PauseRecord {

    private final Store store;
    private final Key<PausedPool> key;
    private final String instance;
    private long known;

    /**
     * Creates an accessor for one pool's pause record.
     *
     * @param instance the name of this configurator, recorded for information only
     */
    public StoredPauses(Store store, Key<PausedPool> key, String instance) {
        this.store = store;
        this.key = key;
        this.instance = instance;
    }

    @Override
    public void recordPaused(Epoch epoch) {
        PausedPool next = new PausedPool(epoch, instance, Instant.now());
        while (true) {
            OptionalLong written = store.commit(null, List.of(new Change<>(key, known, next, 0)));
            if (written.isPresent()) {
                known = written.getAsLong();
                return;
            }
            Optional<Versioned<PausedPool>> found = store.get(key);
            known = found.map(Versioned::modRevision).orElse(0L);
            if (found.isPresent() && found.get().value().epoch().compareTo(epoch) >= 0) {
                return;
            }
        }
    }
}

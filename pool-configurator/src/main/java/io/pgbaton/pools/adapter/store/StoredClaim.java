package io.pgbaton.pools.adapter.store;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClaimedPool;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.pools.reconcile.PoolClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Stores the claim on a pool in etcd, guarded by the key's mod revision. A claim may be taken over
 * if it has not changed for five seconds, by the reader's own clock: its owner has then either
 * stopped or has no more commands to send.
 */
public final class StoredClaim implements PoolClaim {

    private static final Duration FREE_AFTER = Duration.ofSeconds(5);

    private final Store store;
    private final Key<ClaimedPool> key;
    private final String instance;
    private long known;
    private long knownSince;

    /**
     * Creates an accessor for one pool's claim.
     *
     * @param instance the name of this configurator
     */
    public StoredClaim(Store store, Key<ClaimedPool> key, String instance) {
        this.store = store;
        this.key = key;
        this.instance = instance;
    }

    /**
     * Claims the pool for an epoch. Returns false while etcd is unreachable, because another
     * configurator may hold the claim.
     */
    @Override
    public boolean tryClaim(Epoch epoch) {
        try {
            Optional<Versioned<ClaimedPool>> found = store.get(key);
            if (found.isPresent() && taken(found.get(), epoch)) {
                return false;
            }
            ClaimedPool next = new ClaimedPool(epoch, instance, Instant.now());
            return store.commit(null, List.of(Change.put(key, found, next))).isPresent();
        } catch (StoreUnavailable e) {
            return false;
        }
    }

    private boolean taken(Versioned<ClaimedPool> found, Epoch epoch) {
        ClaimedPool claim = found.value();
        if (claim.epoch().compareTo(epoch) != 0) {
            return claim.epoch().compareTo(epoch) > 0;
        }
        if (found.modRevision() != known) {
            known = found.modRevision();
            knownSince = System.nanoTime();
        }
        return !claim.by().equals(instance)
                && System.nanoTime() - knownSince < FREE_AFTER.toNanos();
    }
}

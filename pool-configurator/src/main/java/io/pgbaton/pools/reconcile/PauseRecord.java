package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;

/** Notifies a waiting decider that a pool has queued its clients and has no running transaction. */
@FunctionalInterface
public interface PauseRecord {

    /**
     * Records that the pool is paused for the epoch of the open journal.
     *
     * @throws io.pgbaton.cluster.store.StoreUnavailable if it is unknown whether the record was
     *     written
     */
    void recordPaused(Epoch epoch);
}

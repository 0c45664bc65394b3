package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.pools.domain.Target;

/**
 * The record in etcd of the latest epoch that was applied to a pool. The epoch never decreases
 * (I7).
 */
public interface AppliedEpochs {

    /**
     * Returns the recorded epoch, or {@link Epoch#NONE} if there is none.
     *
     * @throws StoreUnavailable if etcd cannot be read
     */
    Epoch highest();

    /**
     * Raises the record to a target's epoch. Never lowers it.
     *
     * @return true if this call wrote the record; false if it already had this target or a higher
     *     epoch
     * @throws StoreUnavailable if it is unknown whether the record was written
     */
    boolean raise(Target target);
}

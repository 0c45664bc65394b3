package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.store.StoreUnavailable;
import java.util.Set;

/**
 * The record in etcd of the databases that an operator has paused in a pool, or the standbys that
 * an operator has detached. No configurator undoes these changes, whichever of them detected the
 * change.
 */
public interface ManualChanges {

    /**
     * Returns the names of the manually paused databases or detached standbys.
     *
     * @throws StoreUnavailable if etcd cannot be read
     */
    Set<String> names();

    /**
     * Replaces the recorded names.
     *
     * @throws StoreUnavailable if it is unknown whether the names were written
     */
    void replace(Set<String> names);
}

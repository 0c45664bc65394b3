package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;

/**
 * Selects the one configurator that may send commands to a pool. A duplicate command would close
 * the sessions of clients that have just reconnected.
 */
@FunctionalInterface
public interface PoolClaim {

    /**
     * Tries to claim the pool for an epoch, and returns whether this configurator holds the claim.
     * If it does, no other configurator gets it for several seconds.
     */
    boolean tryClaim(Epoch epoch);
}

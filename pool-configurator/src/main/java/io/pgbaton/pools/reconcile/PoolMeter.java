package io.pgbaton.pools.reconcile;

import java.time.Duration;

/** Records the metrics of one pool. */
public interface PoolMeter {

    /** A meter that records nothing. */
    PoolMeter NONE = new PoolMeter() {};

    /**
     * Records the time from receiving a new topology until clients are routed to the new primary.
     */
    default void recordApplied(Duration took) {}

    /** Records the time from a suspicion until all databases are paused. */
    default void recordPaused(Duration took) {}

    /** Counts a failed attempt to reconcile the pool. */
    default void recordFailure() {}

    /** Counts a check that found the pool different from its declared state. */
    default void recordDrift() {}
}

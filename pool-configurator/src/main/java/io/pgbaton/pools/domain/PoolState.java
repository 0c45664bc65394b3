package io.pgbaton.pools.domain;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Instant;

/**
 * The state that a configurator wants a pool to be in, with the reason. {@link PoolTransitions}
 * defines the transitions.
 *
 * <p>{@code served} is the latest epoch that the pool was verified to serve, or {@link Epoch#NONE}
 * before the first.
 */
public sealed interface PoolState {

    /** Returns whether the pool's databases must queue their clients. */
    default boolean queues() {
        return false;
    }

    /** Returns the latest epoch that the pool was verified to serve. */
    Epoch served();

    /**
     * Returns the state's name as shown by {@code GET /pools}. The name is derived from the class,
     * so renaming a state class changes the API.
     */
    default String label() {
        return getClass().getSimpleName().toLowerCase(java.util.Locale.ROOT);
    }

    /** Nothing is declared yet, so the pool is left unchanged. */
    record Waiting() implements PoolState {
        @Override
        public Epoch served() {
            return Epoch.NONE;
        }
    }

    /**
     * The pool is being rerouted to a new epoch's primary.
     *
     * @param since the time at which the new epoch was seen
     */
    record Turning(Epoch epoch, Instant since) implements PoolState {
        @Override
        public Epoch served() {
            return Epoch.NONE;
        }
    }

    /** The pool has been verified to route clients only to this epoch's primary. */
    record Serving(Epoch served) implements PoolState {}

    /**
     * The pool queues its clients.
     *
     * @param until the time at which a pause for a suspicion expires; {@link Instant#MAX} for a
     *     failover or switchover
     */
    record Paused(Epoch served, PauseReason reason, Instant since, Instant until)
            implements PoolState {
        @Override
        public boolean queues() {
            return true;
        }
    }

    /**
     * The primary is still suspected, but the pause has reached its time limit, so clients are
     * served again.
     */
    record Outlasted(Epoch served, PauseReason.Suspected suspicion) implements PoolState {}

    /**
     * Returns the state that follows once the pool's routing and include file have been verified.
     */
    default PoolState afterVerification() {
        return this instanceof Turning turning ? new Serving(turning.epoch) : this;
    }
}

package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.pools.domain.PoolDeclaration;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Brings one pool to its declared state, in a way specific to the pooler, and records what it
 * observes in a {@link LastCheck}. A pooler that cannot queue its clients needs to implement only
 * {@link #run}. Used by the pool's worker thread.
 */
interface PoolReconciler extends AutoCloseable {

    /** The result of one reconciliation run. */
    enum Outcome {
        /** The pool routes or queues its clients as declared. */
        SETTLED,
        /** The declaration changed during the run, so the next run should start immediately. */
        RESTART,
        /** A command is about to be sent, or has not taken effect yet. */
        UNDERWAY,
        /**
         * The state is unclear, because another configurator may have seen a change first or may be
         * applying one.
         */
        RECHECK,
        /** The pool must not be changed. */
        REFUSED
    }

    /**
     * Returns the reconciler for a pool's type.
     *
     * @param paused called as soon as a new pause has been sent, after a short wait for its
     *     response
     */
    static PoolReconciler of(
            PoolIdentity identity,
            PoolPorts ports,
            PoolReporter reporter,
            LastCheck last,
            Runnable paused) {
        return switch (ports.access()) {
            case PoolAccess.OfPgBouncer pgbouncer ->
                    new PgBouncerReconciler(
                            identity, pgbouncer, ports.clock(), reporter, last, paused);
            case PoolAccess.OfPgpool pgpool ->
                    new PgpoolReconciler(identity, pgpool, ports.clock(), reporter, last);
        };
    }

    /**
     * Checks the pool, and performs the actions that are still needed.
     *
     * @param queue whether clients must be queued
     * @param newPause whether clients must be queued now and were not before
     * @param seen the highest epoch seen so far
     * @param overtaken returns whether the declaration has changed since the run began
     */
    Outcome run(
            PoolDeclaration declaration,
            boolean queue,
            boolean newPause,
            Epoch seen,
            BooleanSupplier overtaken)
            throws ConsoleFailure, IOException;

    /** Returns whether the pool's clients are queued and no transaction is running. */
    default boolean isDrained() {
        return false;
    }

    /** Returns whether a command that does not affect routing waits for a suitable moment. */
    default boolean hasDeferredCommand() {
        return false;
    }

    /** Keeps the connections that the next run needs open. Returns immediately. */
    default void keepReady() {}

    /** Resumes the clients that the configurator has paused. */
    default void resumeClients() {}

    @Override
    default void close() {}
}

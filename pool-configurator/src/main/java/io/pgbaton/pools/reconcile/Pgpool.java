package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.PgpoolBackend;
import io.pgbaton.pools.domain.ReachedNode;
import io.pgbaton.pools.domain.Target;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The operations on one pgpool-II. Calls block, each with a timeout. Used by a single thread. */
public interface Pgpool {

    /**
     * Opens a new client session through pgpool, and returns the node that it reaches, checked
     * against the target.
     */
    ReachedNode reached(Target target) throws ConsoleFailure;

    /**
     * Connects to the target's address directly, and returns whether the server there is the
     * identified primary; empty if no session can be opened.
     */
    Optional<Boolean> verifyPrimary(Target target);

    /**
     * Returns whether pgpool reports the target as its primary. This is used when no session can be
     * opened through pgpool.
     */
    boolean writesTo(Target target) throws ConsoleFailure;

    /** Returns the nodes that stream from the target, as the target itself reports them. */
    Set<String> standbysOf(Target target) throws ConsoleFailure;

    /**
     * Returns pgpool's backends that correspond to nodes of the cluster.
     *
     * @throws ConsoleFailure if the request fails, or pgpool's settings do not allow pgbaton to
     *     manage it
     */
    List<PgpoolBackend> backends() throws ConsoleFailure;

    /**
     * Returns the detached nodes that an operator, rather than pgpool itself, has detached.
     *
     * @param backends the backends that pgpool last reported
     * @param well the nodes that stream from the primary
     */
    Set<String> manuallyDetached(List<PgpoolBackend> backends, Set<String> well)
            throws ConsoleFailure;

    /**
     * Returns whether this pgpool has a watchdog whose leader is another member. Such a pgpool
     * forwards commands to the leader and adopts the result. Must be called after {@link
     * #backends}.
     */
    boolean isWatchdogStandby() throws ConsoleFailure;

    /**
     * Returns whether this pgpool sends no queries to standbys, which must then stay detached. Must
     * be called after {@link #backends}.
     */
    boolean usesOnlyThePrimary();

    /** Attaches a backend. Returns before the command has taken effect. */
    void attach(int backend) throws ConsoleFailure;

    /** Detaches a backend. Returns before the command has taken effect. */
    void detach(int backend) throws ConsoleFailure;

    /**
     * Detaches some backends and attaches another. Returns before the commands have taken effect.
     */
    void replace(List<Integer> detach, int attach) throws ConsoleFailure;

    /**
     * Makes a backend pgpool's primary and detaches all others. Returns before the command has
     * taken effect.
     */
    void setPrimary(int backend) throws ConsoleFailure;
}

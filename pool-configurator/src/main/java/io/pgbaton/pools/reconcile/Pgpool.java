package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.PgpoolBackend;
import io.pgbaton.pools.domain.ReachedNode;
import io.pgbaton.pools.domain.Target;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A pgpool-II. Calls block, each within a deadline; used by one thread. */
public interface Pgpool {

    /** What a new client's session reaches now, compared with the target. */
    ReachedNode reached(Target target) throws ConsoleFailure;

    /**
     * Connects to the target's address directly, and returns whether the server there is the
     * identified primary; empty if no session can be opened.
     */
    Optional<Boolean> identifies(Target target);

    /** Whether it says that it writes to the target, which counts where no session can be had. */
    boolean writesTo(Target target) throws ConsoleFailure;

    /** The nodes that stream from the target, by its own word. */
    Set<String> standbysOf(Target target) throws ConsoleFailure;

    /**
     * The cluster's nodes as it has them.
     *
     * @throws ConsoleFailure also where it must not be led, because of how it is set
     */
    List<PgpoolBackend> backends() throws ConsoleFailure;

    /**
     * The nodes that a person took out, of those that it does not use.
     *
     * @param backends what it said last
     * @param well the nodes that stream from the primary
     */
    Set<String> takenOut(List<PgpoolBackend> backends, Set<String> well) throws ConsoleFailure;

    /**
     * Whether it has a watchdog whose leader is another member. It passes orders on to that one,
     * and takes over what comes of them. Asked after {@link #backends}.
     */
    boolean follows() throws ConsoleFailure;

    /** Has it use a node again; returns before it does. */
    void attach(int backend) throws ConsoleFailure;

    /** Makes it stop using a node; returns before it does. */
    void detach(int backend) throws ConsoleFailure;

    /** Has it write to a node, and use no other; returns before it does. */
    void lead(int backend) throws ConsoleFailure;
}

package io.pgbaton.pools.reconcile;

import java.util.Set;
import java.util.function.Function;

/**
 * The adapters through which a worker accesses its pool. The subtype determines which {@link
 * PoolReconciler} manages the pool.
 */
public sealed interface PoolAccess {

    /**
     * The adapters for a PgBouncer.
     *
     * @param addresses returns the numeric addresses of a host, or an empty set if the name does
     *     not resolve
     */
    record OfPgBouncer(
            Console console,
            FragmentFile fragment,
            Function<String, Set<String>> addresses,
            ManualChanges maintenance)
            implements PoolAccess {}

    /** The adapters for a pgpool-II. */
    record OfPgpool(Pgpool pgpool, PoolClaim claim, ManualChanges maintenance)
            implements PoolAccess {}
}

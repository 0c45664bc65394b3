package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;
import java.util.function.Consumer;

/** The pool through which another pool routes, such as a pgpool-II behind a PgBouncer. */
public interface ViaPool extends AutoCloseable {

    /**
     * Reports the epoch that has been applied to this pool, now and whenever it increases.
     *
     * @param onRouted receives the epoch on any thread; must not block
     */
    void follow(Consumer<Epoch> onRouted);

    @Override
    void close();
}

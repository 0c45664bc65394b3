package io.pgbaton.monitor.adapter;

import io.pgbaton.events.PoolObserved;

/** Checks one pool, using the admin interface of its pooler. Used by a single thread. */
public interface PoolObserver extends AutoCloseable {

    /** Checks the pool once. Never throws: an unreachable pool also yields an observation. */
    PoolObserved check(String cluster, String vantage);

    /** Checks the pool of an idle cluster, and may repeat details of a recent check. */
    default PoolObserved checkBriefly(String cluster, String vantage) {
        return check(cluster, vantage);
    }

    @Override
    void close();
}

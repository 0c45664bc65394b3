package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.DatabaseState;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The most recently observed status of a pool, as returned by {@code GET /pools}.
 *
 * @param state one of waiting, turning, serving, paused and outlasted
 * @param epoch the declared epoch
 * @param target the declared target, as {@code host:port}
 * @param servedEpoch the latest epoch that the pool was verified to serve, or 0 if there is none
 *     yet
 * @param settled whether the last check found the pool in its declared state
 * @param databases the databases that the admin console reported
 * @param reason the reason why clients are queued
 * @param failure the reason why the last attempt failed
 * @param lookedAt the time at which the admin console last responded
 */
public record PoolStatus(
        String cluster,
        String pool,
        String admin,
        String state,
        long epoch,
        @Nullable String target,
        long servedEpoch,
        boolean settled,
        Map<String, Database> databases,
        @Nullable String reason,
        @Nullable String failure,
        @Nullable Instant lookedAt) {

    /** The status of one of the pool's databases. */
    public record Database(String target, boolean paused) {}

    static Map<String, Database> of(Map<String, DatabaseState> databases) {
        Map<String, Database> shown = new TreeMap<>();
        databases.forEach((name, d) -> shown.put(name, new Database(d.endpoint(), d.paused())));
        return shown;
    }
}

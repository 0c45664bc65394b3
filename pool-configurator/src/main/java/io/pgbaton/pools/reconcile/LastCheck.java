package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.DatabaseState;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of the latest check of a pool. Written by the pool's worker thread, and readable from
 * any thread.
 */
final class LastCheck {

    private final InstantSource clock;
    private volatile Map<String, DatabaseState> databases = Map.of();
    private volatile @Nullable Instant at;
    private volatile boolean settled;

    LastCheck(InstantSource clock) {
        this.clock = clock;
    }

    /** Records that the pool has just responded, with the databases that it reported, by name. */
    void recordResponse(Map<String, DatabaseState> found) {
        databases = found;
        at = clock.instant();
    }

    /** Records whether the pool matched its declared state. */
    void settled(boolean asDeclared) {
        settled = asDeclared;
    }

    Map<String, DatabaseState> databases() {
        return databases;
    }

    /** Returns when the pool last responded, or null if it never has. */
    @Nullable Instant lastResponseTime() {
        return at;
    }

    boolean settled() {
        return settled;
    }
}

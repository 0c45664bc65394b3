package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.PoolUse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when PgBouncer has to rebuild the server parameters that it sends to a client at login.
 *
 * <p>Until a pool's first server login succeeds, PgBouncer appends the parameters of every attempt
 * (1.24.1, proto.c, add_welcome_parameter). That includes attempts that the fragment's {@code
 * connect_query} ends. After some 130 of them the PostgreSQL JDBC driver refuses the login as too
 * long, and keeps doing so when the primary is back. {@code RECONNECT} discards the parameters, and
 * closes server connections only when they are released.
 */
final class LoginParameterReset {
    /**
     * How long clients must wait without a server connection before a reset is needed: about 30
     * login attempts with the recommended {@code server_login_retry}.
     */
    private static final Duration STARVED_AFTER = Duration.ofSeconds(3);

    private final InstantSource clock;
    private final Map<String, Instant> starvedSince = new HashMap<>();
    private final Set<String> pending = new HashSet<>();
    private boolean first = true;

    LoginParameterReset(InstantSource clock) {
        this.clock = clock;
    }

    /** Returns the databases that need a {@code RECONNECT}. */
    List<String> databasesToReconnect(List<String> databases, List<PoolUse> pools) {
        List<String> due = new ArrayList<>();
        for (String database : databases) {
            List<PoolUse> own =
                    pools.stream().filter(pool -> pool.database().equals(database)).toList();
            if (own.stream().anyMatch(PoolUse::starved)) {
                Instant now = clock.instant();
                Instant since = starvedSince.computeIfAbsent(database, _ -> now);
                // Logins may have been failing for any length of time before this configurator
                // started.
                if (first || !now.isBefore(since.plus(STARVED_AFTER))) {
                    pending.add(database);
                }
                continue;
            }
            starvedSince.remove(database);
            if (first && unused(own)) {
                pending.add(database);
            }
            if (own.stream().anyMatch(PoolUse::connected) && pending.remove(database)) {
                due.add(database);
            }
        }
        first = false;
        return due;
    }

    /** Returns whether no database is waiting for a server connection or a reset. */
    boolean isIdle() {
        return starvedSince.isEmpty() && pending.isEmpty();
    }

    /**
     * Records that the pool has no {@code connect_query}, so that no earlier login can have failed
     * because of it.
     */
    void noCheckInstalled() {
        first = false;
    }

    /**
     * Returns whether server connections exist but no client uses one. That may be because failed
     * logins, which no configurator saw, now lock out all JDBC clients.
     */
    private static boolean unused(List<PoolUse> pools) {
        return pools.stream().anyMatch(PoolUse::connected)
                && pools.stream().allMatch(pool -> pool.active() == 0);
    }
}

package io.pgbaton.monitor.adapter.pgbouncer;

import io.pgbaton.connect.node.Rows;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the application's pools in one PgBouncer from poll to poll; there is one pool per role and
 * database. This is needed because the admin console does not show that a server rejects a role:
 * the role's clients are disconnected immediately. Not thread-safe.
 */
final class ApplicationPools {

    /**
     * The time without a server connection after which a role counts as no longer in use, provided
     * that other roles are in use.
     */
    private static final Duration ROLE_UNUSED_AFTER = Duration.ofHours(1);

    /**
     * The period over which observed logins are collected, because a poll catches a login in
     * progress only by chance.
     */
    private static final Duration WINDOW = Duration.ofMinutes(2);

    private static final int FAILED_LOGINS = 3;

    /**
     * How long extra polls search for a pool's login attempts after it has lost its last server
     * connection.
     */
    private static final Duration LOGIN_SEARCH_DURATION = Duration.ofMinutes(1);

    /** The maximum number of pools to report, which limits the size of an observation. */
    private static final int MAX_POOLS = 200;

    private record Name(String database, String user) {}

    private static final class Pool {
        private @Nullable Instant served;
        private @Nullable String address;
        private @Nullable Boolean tls;

        /**
         * The times at which a login was seen in progress, since the pool last had a server
         * connection.
         */
        private final Deque<Instant> logins = new ArrayDeque<>();
    }

    private final List<String> databases;
    private final String ownRole;
    private final Map<Name, Pool> pools =
            new TreeMap<>(Comparator.comparing(Name::database).thenComparing(Name::user));

    /**
     * Creates a tracker that knows no pools yet.
     *
     * @param databases the cluster's databases
     * @param ownRole the role that health-monitors log in with
     */
    ApplicationPools(List<String> databases, String ownRole) {
        this.databases = databases;
        this.ownRole = ownRole;
    }

    /**
     * Updates the tracked pools from the results of {@code SHOW POOLS} and {@code SHOW SERVERS}.
     *
     * @param keepsServers whether PgBouncer would keep a server connection that it has opened
     */
    void update(Rows shown, Rows servers, boolean keepsServers, Instant now) {
        Set<Name> present = new HashSet<>();
        for (int row = 0; row < shown.size(); row++) {
            Name name = name(shown, row);
            if (!databases.contains(name.database()) || name.user().equals(ownRole)) {
                continue;
            }
            present.add(name);
            Pool pool = pools.computeIfAbsent(name, _ -> new Pool());
            boolean served = isServed(shown, row);
            if (served) {
                pool.served = now;
            }
            if (served || !keepsServers) {
                pool.logins.clear();
            } else if (any(shown, row, "sv_login")) {
                pool.logins.add(now);
            }
            pool.logins.removeIf(at -> at.isBefore(now.minus(WINDOW)));
        }
        pools.keySet().retainAll(present);
        for (int row = 0; row < servers.size(); row++) {
            Pool pool = pools.get(name(servers, row));
            if (pool != null && !"new".equals(servers.get(row, "state"))) {
                pool.address = servers.get(row, "local_addr");
                pool.tls = !Objects.requireNonNullElse(servers.get(row, "tls"), "").isEmpty();
            }
        }
    }

    /**
     * Returns whether {@code SHOW POOLS} should be repeated immediately, because a rejected login
     * lasts only milliseconds. That is the case if a pool has just lost its server connections or
     * its logins have been failing, and this result shows no login in progress.
     */
    boolean shouldPollAgain(Rows shown, Instant now) {
        boolean suspect = false;
        for (int row = 0; row < shown.size() && shown.size() <= MAX_POOLS; row++) {
            Pool pool = pools.get(name(shown, row));
            if (pool == null || isServed(shown, row)) {
                continue;
            }
            if (any(shown, row, "sv_login")) {
                return false;
            }
            suspect |=
                    !pool.logins.isEmpty()
                            || (pool.served != null
                                    && pool.served.isAfter(now.minus(LOGIN_SEARCH_DURATION)));
        }
        return suspect;
    }

    /**
     * Returns whether a pool has failing logins, has never had a server connection, or has just
     * lost them. Frequent polls are then needed to see a login in progress.
     */
    boolean mayBeRejected(Instant now) {
        return pools.values().stream()
                .anyMatch(pool ->
                        !pool.logins.isEmpty()
                                || pool.served == null
                                || (pool.served.isBefore(now)
                                        && pool.served.isAfter(now.minus(LOGIN_SEARCH_DURATION))));
    }

    /**
     * Returns the roles that are in use. Even a single rejected login leaves a pool behind, so a
     * pool without a recent server connection counts only if no other pool of its database has had
     * one.
     */
    List<PoolObserved.Client> clients(Instant now) {
        Predicate<Pool> recent =
                pool -> pool.served != null && pool.served.isAfter(now.minus(ROLE_UNUSED_AFTER));
        Set<String> inUse = new HashSet<>();
        pools.forEach((name, pool) -> {
            if (recent.test(pool)) {
                inUse.add(name.database());
            }
        });
        return pools.entrySet().stream()
                .filter(pool ->
                        recent.test(pool.getValue()) || !inUse.contains(pool.getKey().database()))
                .limit(MAX_POOLS)
                .map(pool ->
                        new PoolObserved.Client(
                                pool.getKey().database(),
                                pool.getKey().user(),
                                pool.getValue().address,
                                pool.getValue().tls))
                .toList();
    }

    /**
     * Returns a login failure for a role whose server logins PgBouncer keeps retrying without
     * success, or null if no such role is known.
     */
    PoolObserved.@Nullable Logins refused(Instant now) {
        return pools.entrySet().stream()
                .filter(pool -> pool.getValue().logins.size() >= FAILED_LOGINS)
                .findFirst()
                .map(pool ->
                        new PoolObserved.Logins(
                                ProbeOutcome.REJECTED,
                                false,
                                Duration.between(pool.getValue().logins.getFirst(), now).toMillis(),
                                "PgBouncer's logins as %s to database %s keep failing: see its log, and compare the role's password with auth_file"
                                        .formatted(pool.getKey().user(), pool.getKey().database())))
                .orElse(null);
    }

    private static Name name(Rows rows, int row) {
        return new Name(rows.textOrEmpty(row, "database"), rows.textOrEmpty(row, "user"));
    }

    private static boolean isServed(Rows rows, int row) {
        return any(rows, row, "sv_active", "sv_idle", "sv_used", "sv_tested");
    }

    private static boolean any(Rows rows, int row, String... columns) {
        return Stream.of(columns).anyMatch(column -> !"0".equals(rows.get(row, column)));
    }
}

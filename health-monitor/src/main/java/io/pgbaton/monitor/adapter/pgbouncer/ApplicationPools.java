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
 * The pools of one PgBouncer that the application uses, one for each role and database, followed
 * from one poll to the next. The console does not show that a server refuses a role: its clients
 * are disconnected at once. Not thread-safe.
 */
final class ApplicationPools {

    /** A role without a server connection for this long is no longer in use, if others are. */
    private static final Duration RETIRED = Duration.ofHours(1);

    /** A poll meets a login only by chance, so several are collected over this time. */
    private static final Duration WINDOW = Duration.ofMinutes(2);

    private static final int FAILED_LOGINS = 3;

    /** How long after a pool has lost its last server connection its logins are searched for. */
    private static final Duration SEARCH = Duration.ofMinutes(1);

    /** Limits the size of an observation. */
    private static final int MOST = 200;

    private record Name(String database, String user) {}

    private static final class Pool {
        private @Nullable Instant served;
        private @Nullable String address;
        private @Nullable Boolean tls;

        /** When a login was under way, since the pool last had a server connection. */
        private final Deque<Instant> logins = new ArrayDeque<>();
    }

    private final List<String> databases;
    private final String ownRole;
    private final Map<Name, Pool> pools =
            new TreeMap<>(Comparator.comparing(Name::database).thenComparing(Name::user));

    /**
     * @param databases those of the cluster
     * @param ownRole the role that health-monitors log in with
     */
    ApplicationPools(List<String> databases, String ownRole) {
        this.databases = databases;
        this.ownRole = ownRole;
    }

    /**
     * Takes the answers to {@code SHOW POOLS} and {@code SHOW SERVERS}.
     *
     * @param keepsServers whether PgBouncer would keep a server connection that it has opened
     */
    void polled(Rows shown, Rows servers, boolean keepsServers, Instant now) {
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
     * Whether {@code SHOW POOLS} should be asked again at once: a pool has just lost its server
     * connections, or its logins have been failing, and this answer shows no login. A login that is
     * refused lasts only milliseconds.
     */
    boolean missesLogin(Rows shown, Instant now) {
        boolean suspect = false;
        for (int row = 0; row < shown.size() && shown.size() <= MOST; row++) {
            Pool pool = pools.get(name(shown, row));
            if (pool == null || isServed(shown, row)) {
                continue;
            }
            if (any(shown, row, "sv_login")) {
                return false;
            }
            suspect |=
                    !pool.logins.isEmpty()
                            || (pool.served != null && pool.served.isAfter(now.minus(SEARCH)));
        }
        return suspect;
    }

    /**
     * The roles that are in use. A pool also remains of a single attempt that was never allowed, so
     * one without a recent server connection counts only if no other has one in its database.
     */
    List<PoolObserved.Client> clients(Instant now) {
        Predicate<Pool> recent =
                pool -> pool.served != null && pool.served.isAfter(now.minus(RETIRED));
        Set<String> inUse = new HashSet<>();
        pools.forEach(
                (name, pool) -> {
                    if (recent.test(pool)) {
                        inUse.add(name.database());
                    }
                });
        return pools.entrySet().stream()
                .filter(
                        pool ->
                                recent.test(pool.getValue())
                                        || !inUse.contains(pool.getKey().database()))
                .limit(MOST)
                .map(
                        pool ->
                                new PoolObserved.Client(
                                        pool.getKey().database(),
                                        pool.getKey().user(),
                                        pool.getValue().address,
                                        pool.getValue().tls))
                .toList();
    }

    /** A role for which PgBouncer keeps logging in and gets no connection; null: none is known. */
    PoolObserved.@Nullable Logins refused(Instant now) {
        return pools.entrySet().stream()
                .filter(pool -> pool.getValue().logins.size() >= FAILED_LOGINS)
                .findFirst()
                .map(
                        pool ->
                                new PoolObserved.Logins(
                                        ProbeOutcome.REJECTED,
                                        false,
                                        Duration.between(pool.getValue().logins.getFirst(), now)
                                                .toMillis(),
                                        "PgBouncer's logins as %s to database %s keep failing: see its log, and compare the role's password with auth_file"
                                                .formatted(
                                                        pool.getKey().user(),
                                                        pool.getKey().database())))
                .orElse(null);
    }

    private static Name name(Rows rows, int row) {
        return new Name(
                String.valueOf(rows.get(row, "database")), String.valueOf(rows.get(row, "user")));
    }

    private static boolean isServed(Rows rows, int row) {
        return any(rows, row, "sv_active", "sv_idle", "sv_used", "sv_tested");
    }

    private static boolean any(Rows rows, int row, String... columns) {
        return Stream.of(columns).anyMatch(column -> !"0".equals(rows.get(row, column)));
    }
}

package io.pgbaton.monitor.adapter.pgbouncer;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Node;
import io.pgbaton.cluster.spec.Hosts;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.Addresses;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.adapter.PoolObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks one PgBouncer through its admin console, which supports only the simple query protocol and
 * one statement at a time (PgBouncer manual, "Admin console"). Used by a single thread.
 */
public final class PgBouncerObserver implements PoolObserver {

    /**
     * The client wait time, in seconds, from which a wait counts as a failed login. It equals the
     * login timeout.
     */
    private static final int LONG_WAIT = 3;

    /**
     * The number of polls between two test logins to the console. The login is repeated because an
     * open session survives a password change.
     */
    private static final int POLLS_PER_LOGIN = 15;

    /**
     * The maximum number of extra {@code SHOW POOLS} samples. Together they take a little longer
     * than the recommended {@code server_login_retry}.
     */
    private static final int SAMPLES = 40;

    /** The number of brief checks between two full ones. */
    private static final int BRIEF_CHECKS = 2;

    /** The number of polls for which PgBouncer's settings are not read again in an idle cluster. */
    private static final int POLLS_PER_SETTINGS = 5;

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(3);

    private final NodeDialer dialer;
    private final NodeAddress admin;
    private final Login login;
    private final List<String> databases;
    private final List<Node> nodes;
    private final Duration timeout;
    private final Supplier<Instant> wallClock;
    private final Addresses addresses = new Addresses();
    private final ApplicationPools applications;
    private @Nullable Session session;
    private int polls;
    private @Nullable String version;
    private Map<String, String> settings = Map.of();

    /** The last full check, if brief checks may repeat it. */
    private @Nullable Settled settled;

    private int briefChecks;

    private record Settled(PoolObserved seen, List<List<@Nullable String>> routes) {}

    /**
     * Creates an observer without connecting.
     *
     * @param ownRole the role that health-monitors log in with through the pool
     * @param databases the cluster's databases
     * @param nodes the cluster's nodes
     * @param timeout the timeout for connecting, and for each statement
     */
    public PgBouncerObserver(
            NodeDialer dialer,
            NodeAddress admin,
            Login login,
            String ownRole,
            List<String> databases,
            List<Node> nodes,
            Duration timeout,
            Supplier<Instant> wallClock) {
        this.dialer = dialer;
        this.admin = admin;
        this.login = login;
        this.databases = databases;
        this.nodes = nodes;
        this.timeout = timeout;
        this.wallClock = wallClock;
        this.applications = new ApplicationPools(databases, ownRole);
    }

    @Override
    public PoolObserved check(String cluster, String vantage) {
        return check(cluster, vantage, false);
    }

    /** Reads only {@code SHOW DATABASES}, unless that shows a change or a full check is due. */
    @Override
    public PoolObserved checkBriefly(String cluster, String vantage) {
        return check(cluster, vantage, true);
    }

    private PoolObserved check(String cluster, String vantage, boolean idle) {
        Settled last = settled;
        Session kept = session;
        try {
            if (idle
                    && last != null
                    && kept != null
                    && kept.isOpen()
                    && briefChecks++ < BRIEF_CHECKS
                    && last.routes().equals(routes(kept.query("SHOW DATABASES", timeout)))) {
                return repeated(last.seen());
            }
            briefChecks = 0;
            Session console = open();
            if (!idle || console != kept || polls % POLLS_PER_SETTINGS == 0) {
                settings = settings(console.query("SHOW CONFIG", timeout));
            }
            return seen(cluster, vantage, console);
        } catch (NodeException e) {
            close();
            return new PoolObserved(
                    cluster,
                    vantage,
                    admin.node(),
                    wallClock.get(),
                    false,
                    List.of(),
                    Map.of(),
                    List.of(),
                    null,
                    e.getMessage(),
                    null,
                    null,
                    null,
                    null,
                    null);
        }
    }

    private PoolObserved seen(String cluster, String vantage, Session console)
            throws NodeException {
        Rows rows = console.query("SHOW DATABASES", timeout);
        boolean all = isFullyPaused(console);
        TreeSet<String> paused = new TreeSet<>();
        Map<String, String> targets = new TreeMap<>();
        List<String> remarks = new ArrayList<>();
        if (sharesListenAddress(settings)) {
            remarks.add(
                    "other PgBouncer processes share this address and are not managed; add a unique address to each process's"
                            + " listen_addr, and declare each process as a pool");
        }
        Set<String> full = new HashSet<>();
        for (int row = 0; row < rows.size(); row++) {
            String name = rows.get(row, "name");
            String target = endpoint(rows, row, "host");
            if (name == null || !databases.contains(name)) {
                if (pointsToNode(rows.get(row, "host"), rows.get(row, "port"))
                        && !isLocalAuthDatabase(rows, row)) {
                    remarks.add(
                            "database entry %s points to %s and is not updated after a failover"
                                    .formatted(name, target));
                }
                continue;
            }
            targets.put(name, target);
            long most = number(rows, row, "max_connections");
            if (most > 0 && number(rows, row, "current_connections") >= most) {
                full.add(name);
            }
            if ("1".equals(rows.get(row, "disabled"))) {
                remarks.add(name + " is disabled");
            }
            if (all || "1".equals(rows.get(row, "paused"))) {
                paused.add(name);
            }
        }
        Rows servers = console.query("SHOW SERVERS", timeout);
        Instant now = wallClock.get();
        boolean keepsServers =
                paused.isEmpty() && full.isEmpty() && !"0".equals(settings.get("server_lifetime"));
        Rows pools = console.query("SHOW POOLS", timeout);
        for (int i = 0;
                keepsServers && i < SAMPLES && applications.shouldPollAgain(pools, now);
                i++) {
            Wait.sleep(SAMPLE_INTERVAL);
            pools = console.query("SHOW POOLS", timeout);
        }
        applications.update(pools, servers, keepsServers, now);
        PoolObserved.Logins logins = paused.isEmpty() ? waiting(pools, full) : null;
        PoolObserved seen =
                new PoolObserved(
                        cluster,
                        vantage,
                        admin.node(),
                        now,
                        true,
                        List.copyOf(paused),
                        targets,
                        servers(servers),
                        version,
                        null,
                        remarks.isEmpty() ? null : remarks,
                        logins == null ? applications.refused(now) : logins,
                        queryWaitMillis(settings),
                        applications.clients(now),
                        resetsSessions(pools));
        boolean idle =
                paused.isEmpty() && seen.logins() == null && !applications.mayBeRejected(now);
        settled = idle ? new Settled(seen, routes(rows)) : null;
        return seen;
    }

    /** A database or user can have its own {@code pool_mode}, which only its pool shows. */
    private @Nullable Boolean resetsSessions(Rows pools) {
        String query = settings.get("server_reset_query");
        if (query == null) {
            return null;
        }
        boolean sessionMode =
                "session".equals(settings.get("pool_mode"))
                        && IntStream.range(0, pools.size())
                                .filter(row ->
                                        databases.contains(pools.textOrEmpty(row, "database")))
                                .allMatch(row ->
                                        pools.textOrEmpty(row, "pool_mode").equals("session"));
        return !query.isBlank()
                && (sessionMode || "1".equals(settings.get("server_reset_query_always")));
    }

    private PoolObserved repeated(PoolObserved seen) {
        return new PoolObserved(
                seen.cluster(),
                seen.vantage(),
                seen.pool(),
                wallClock.get(),
                true,
                seen.paused(),
                seen.targets(),
                seen.serverAddresses(),
                seen.version(),
                null,
                seen.remarks(),
                null,
                seen.queryWaitMillis(),
                seen.clients(),
                seen.resetsSessions());
    }

    /** Returns the columns of {@code SHOW DATABASES} that do not change with the load. */
    private static List<List<@Nullable String>> routes(Rows rows) {
        return IntStream.range(0, rows.size())
                .<List<@Nullable String>>mapToObj(row ->
                        Arrays.asList(
                                rows.get(row, "name"),
                                rows.get(row, "host"),
                                rows.get(row, "port"),
                                rows.get(row, "paused"),
                                rows.get(row, "disabled")))
                .toList();
    }

    /**
     * Returns a login failure if clients are waiting in a pool that has no server connection at
     * all, which means that no server accepts PgBouncer's logins. Returns null if no clients wait
     * like that. This proves little, because PgBouncer may reject new clients immediately.
     *
     * @param full the databases that have reached PgBouncer's own connection limit; their clients
     *     share the existing connections, so it proves nothing if a health-monitor has to wait for
     *     one
     */
    private PoolObserved.@Nullable Logins waiting(Rows rows, Set<String> full) {
        for (int row = 0; row < rows.size(); row++) {
            long seconds = number(rows, row, "maxwait");
            String database = rows.textOrEmpty(row, "database");
            if (databases.contains(database)
                    && !full.contains(database)
                    && seconds >= LONG_WAIT
                    && number(rows, row, "sv_active") == 0
                    && number(rows, row, "sv_idle") == 0
                    && number(rows, row, "sv_used") == 0
                    && number(rows, row, "sv_tested") == 0) {
                return new PoolObserved.Logins(
                        ProbeOutcome.SILENT,
                        false,
                        Duration.ofSeconds(seconds).toMillis(),
                        "clients of role %s are waiting for database %s because PgBouncer cannot log in to any server; see its log"
                                .formatted(rows.get(row, "user"), rows.get(row, "database")));
            }
        }
        return full.contains(databases.getFirst())
                ? new PoolObserved.Logins(ProbeOutcome.ANSWERED, false, 0, null)
                : null;
    }

    /** A standby can answer {@code auth_query} too, so such an entry needs no update. */
    private boolean isLocalAuthDatabase(Rows rows, int row) {
        return rows.textOrEmpty(row, "name").equals(settings.get("auth_dbname"))
                && Objects.requireNonNullElse(rows.get(row, "host"), "/").startsWith("/");
    }

    private static long number(Rows rows, int row, String column) {
        String value = rows.get(row, column);
        return value == null ? 0 : Long.parseLong(value);
    }

    /**
     * Returns whether a user-defined database entry points to a cluster node, under any name. Such
     * an entry is not updated after a failover or switchover. An entry may list several hosts, or
     * none for a Unix socket.
     */
    private boolean pointsToNode(@Nullable String hosts, @Nullable String port) {
        return Arrays.stream(hosts == null ? new String[] {"/"} : hosts.split(","))
                .anyMatch(host ->
                        nodes.stream()
                                .filter(n -> String.valueOf(n.port()).equals(port))
                                .anyMatch(n -> refersToHost(host, n.host())));
    }

    /**
     * Returns whether an entry's host refers to a node's host. A Unix socket or loopback address
     * refers to PgBouncer's own host.
     */
    private boolean refersToHost(String host, String node) {
        boolean own = host.startsWith("/") || Hosts.loopback(host);
        return !host.startsWith("/") && addresses.sameHost(node, host)
                || own && addresses.sameHost(node, admin.host());
    }

    private List<String> servers(Rows rows) {
        TreeSet<String> addresses = new TreeSet<>();
        for (int row = 0; row < rows.size(); row++) {
            String database = rows.get(row, "database");
            if (database != null && databases.contains(database)) {
                addresses.add(endpoint(rows, row, "addr"));
            }
        }
        return List.copyOf(addresses);
    }

    private static String endpoint(Rows rows, int row, String column) {
        String host = rows.get(row, column);
        return ServerAddress.endpoint(
                host == null ? "a unix socket" : host, rows.integer(row, "port"));
    }

    /**
     * Returns whether all of PgBouncer is paused. A {@code PAUSE} without a database name does not
     * appear in {@code SHOW DATABASES}.
     */
    private boolean isFullyPaused(Session console) throws NodeException {
        Rows rows = console.query("SHOW STATE", timeout);
        for (int row = 0; row < rows.size(); row++) {
            List<@Nullable String> values = rows.values().get(row);
            if ("paused".equals(values.getFirst()) && "yes".equals(values.getLast())) {
                return true;
            }
        }
        return false;
    }

    private Session open() throws NodeException {
        Session kept = session;
        if (kept != null && kept.isOpen()) {
            failIfShuttingDown();
            if (++polls % POLLS_PER_LOGIN == 0) {
                failIfLoginRejected();
            }
            return kept;
        }
        Session fresh = dialer.connect(admin, login, timeout);
        session = fresh;
        version = fresh.query("SHOW VERSION", timeout).single();
        return fresh;
    }

    private static Map<String, String> settings(Rows config) {
        Map<String, String> settings = new HashMap<>();
        for (int row = 0; row < config.size(); row++) {
            settings.put(config.text(row, "key"), config.textOrEmpty(row, "value"));
        }
        return settings;
    }

    /**
     * Returns {@code query_wait_timeout} in milliseconds, or null if it cannot be read. The console
     * shows it in seconds, possibly with a fraction.
     */
    private static @Nullable Long queryWaitMillis(Map<String, String> settings) {
        try {
            return Math.round(
                    1000 * Double.parseDouble(settings.getOrDefault("query_wait_timeout", "")));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /**
     * Returns whether this PgBouncer process shares its only listen address with other processes,
     * so that a connection may reach any of them.
     */
    private static boolean sharesListenAddress(Map<String, String> settings) {
        return "1".equals(settings.get("so_reuseport"))
                && !"0".equals(settings.getOrDefault("peer_id", "0"))
                && !settings.getOrDefault("listen_addr", "").contains(",");
    }

    /**
     * Throws if PgBouncer refuses new connections, so that the console session is closed. A
     * PgBouncer that is shutting down stops listening and waits for all clients to disconnect,
     * including this one. PgBouncer does not log the ping.
     */
    private void failIfShuttingDown() throws NodeException {
        try {
            dialer.ping(admin, login, timeout);
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.REFUSED) {
                throw e;
            }
        }
    }

    /**
     * Tests a new login to the console, and throws if it is rejected or the password file is
     * unusable. A login that is merely slow is ignored, because it is no evidence about the
     * password.
     */
    private void failIfLoginRejected() throws NodeException {
        try {
            dialer.connect(admin, login, timeout).close();
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.REJECTED
                    || e.kind() == NodeException.Kind.NOT_DIALLED) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        Session old = session;
        session = null;
        if (old != null) {
            old.abort();
        }
    }
}

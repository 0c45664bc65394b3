package io.pgbaton.monitor.adapter.pgbouncer;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Node;
import io.pgbaton.cluster.spec.Hosts;
import io.pgbaton.connect.node.Addresses;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.domain.PoolObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks at one PgBouncer through its console, which knows the simple query protocol and one
 * statement at a time only (PgBouncer manual, "Admin console"). One thread looks.
 */
public final class PgBouncerObserver implements PoolObserver {

    /** In seconds: as long as a login may take. */
    private static final int LONG_WAIT = 3;

    /** An open session outlives a change of the password, so the login is repeated this often. */
    private static final int POLLS_PER_LOGIN = 15;

    /** Together a little longer than the recommended {@code server_login_retry}. */
    private static final int SAMPLES = 40;

    private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(3);

    private final NodeDialer dialer;
    private final NodeAddress admin;
    private final Login login;
    private final List<String> databases;
    private final List<Node> nodes;
    private final Duration timeout;
    private final Supplier<Instant> wall;
    private final Addresses addresses = new Addresses();
    private final ApplicationPools applications;
    private @Nullable Session session;
    private int polls;
    private @Nullable String version;

    /**
     * Does not dial yet.
     *
     * @param ownRole the role that health-monitors log in with through the pool
     * @param databases those of the cluster
     * @param nodes of the cluster
     * @param timeout for the connect, and for each statement
     */
    public PgBouncerObserver(
            NodeDialer dialer,
            NodeAddress admin,
            Login login,
            String ownRole,
            List<String> databases,
            List<Node> nodes,
            Duration timeout,
            Supplier<Instant> wall) {
        this.dialer = dialer;
        this.admin = admin;
        this.login = login;
        this.databases = databases;
        this.nodes = nodes;
        this.timeout = timeout;
        this.wall = wall;
        this.applications = new ApplicationPools(databases, ownRole);
    }

    @Override
    public PoolObserved look(String cluster, String vantage) {
        try {
            return seen(cluster, vantage, open());
        } catch (NodeException e) {
            close();
            return new PoolObserved(
                    cluster,
                    vantage,
                    admin.node(),
                    wall.get(),
                    false,
                    List.of(),
                    Map.of(),
                    List.of(),
                    null,
                    e.getMessage());
        }
    }

    private PoolObserved seen(String cluster, String vantage, Session console)
            throws NodeException {
        Rows rows = console.query("SHOW DATABASES", timeout);
        boolean all = pausedAsAWhole(console);
        TreeSet<String> paused = new TreeSet<>();
        Map<String, String> targets = new TreeMap<>();
        List<String> remarks = new ArrayList<>();
        Map<String, String> settings = settings(console.query("SHOW CONFIG", timeout));
        if (shared(settings)) {
            remarks.add(
                    "other processes answer at its address, too, and are not led; give each one more"
                            + " in listen_addr, and declare it as a pool");
        }
        Set<String> full = new HashSet<>();
        for (int row = 0; row < rows.size(); row++) {
            String name = rows.get(row, "name");
            String target = endpoint(rows, row, "host");
            if (name == null || !databases.contains(name)) {
                if (isNode(rows.get(row, "host"), rows.get(row, "port"))) {
                    remarks.add("%s leads to %s and is not led".formatted(name, target));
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
        Instant now = wall.get();
        boolean keepsServers =
                paused.isEmpty() && full.isEmpty() && !"0".equals(settings.get("server_lifetime"));
        Rows pools = console.query("SHOW POOLS", timeout);
        for (int i = 0; keepsServers && i < SAMPLES && applications.missesLogin(pools, now); i++) {
            LockSupport.parkNanos(BETWEEN_SAMPLES.toNanos());
            pools = console.query("SHOW POOLS", timeout);
        }
        applications.polled(pools, servers, keepsServers, now);
        PoolObserved.Logins logins = paused.isEmpty() ? waiting(pools, full) : null;
        return new PoolObserved(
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
                applications.clients(now));
    }

    /**
     * Clients who wait although their pool has no server at all: none lets it in. Null when there
     * are none, which proves little: those who come anew are sent away at once.
     *
     * @param full databases for which PgBouncer itself wants no more connections: clients take
     *     turns there, and a health-monitor that waits for one of its own proves nothing
     */
    private PoolObserved.@Nullable Logins waiting(Rows rows, Set<String> full) {
        for (int row = 0; row < rows.size(); row++) {
            long seconds = number(rows, row, "maxwait");
            String database = String.valueOf(rows.get(row, "database"));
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
                        "clients of %s wait for %s, and no server lets PgBouncer in: see its log"
                                .formatted(rows.get(row, "user"), rows.get(row, "database")));
            }
        }
        return full.contains(databases.getFirst())
                ? new PoolObserved.Logins(ProbeOutcome.ANSWERED, false, 0, null)
                : null;
    }

    private static long number(Rows rows, int row, String column) {
        String value = rows.get(row, column);
        return value == null ? 0 : Long.parseLong(value);
    }

    /**
     * Whether an entry of the user's own leads to a node, by whatever name: it stays behind when
     * the primary moves. It may have several hosts, or none: then it is a unix socket's.
     */
    private boolean isNode(@Nullable String hosts, @Nullable String port) {
        return Arrays.stream(hosts == null ? new String[] {"/"} : hosts.split(","))
                .anyMatch(
                        host ->
                                nodes.stream()
                                        .filter(n -> String.valueOf(n.port()).equals(port))
                                        .anyMatch(n -> leadsTo(host, n.host())));
    }

    /** Sockets and the loopback are those of PgBouncer's own host. */
    private boolean leadsTo(String host, String node) {
        boolean own = host.startsWith("/") || Hosts.loopback(host);
        return !host.startsWith("/") && addresses.meet(node, host)
                || own && addresses.meet(node, admin.host());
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
        String port = String.valueOf(rows.get(row, "port"));
        return ServerAddress.endpoint(
                host == null ? "a unix socket" : host, Integer.parseInt(port));
    }

    /** PAUSE without a name stands in no row of SHOW DATABASES. */
    private boolean pausedAsAWhole(Session console) throws NodeException {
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
            leaveIfEnding();
            if (++polls % POLLS_PER_LOGIN == 0) {
                leaveIfRefused();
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
            settings.put(
                    String.valueOf(config.get(row, "key")),
                    String.valueOf(config.get(row, "value")));
        }
        return settings;
    }

    /** The console shows the setting in seconds, with a fraction if it has one. */
    private static @Nullable Long queryWaitMillis(Map<String, String> settings) {
        try {
            return Math.round(
                    1000 * Double.parseDouble(settings.getOrDefault("query_wait_timeout", "")));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /**
     * Whether it is one of several processes that answer at the same address and no other: whoever
     * dials reaches any of them.
     */
    private static boolean shared(Map<String, String> settings) {
        return "1".equals(settings.get("so_reuseport"))
                && !"0".equals(settings.getOrDefault("peer_id", "0"))
                && !settings.getOrDefault("listen_addr", "").contains(",");
    }

    /**
     * A PgBouncer that was told to end listens no more, and waits until all its clients have left,
     * this one too. It does not log this.
     */
    private void leaveIfEnding() throws NodeException {
        try {
            dialer.ping(admin, login, timeout);
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.REFUSED) {
                throw e;
            }
        }
    }

    /** A login that only takes long says nothing about the password. */
    private void leaveIfRefused() throws NodeException {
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

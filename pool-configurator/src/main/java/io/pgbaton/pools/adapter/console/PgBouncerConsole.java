package io.pgbaton.pools.adapter.console;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.pools.domain.DatabaseState;
import io.pgbaton.pools.domain.PoolUse;
import io.pgbaton.pools.domain.ServerConnection;
import io.pgbaton.pools.reconcile.Console;
import io.pgbaton.pools.reconcile.ConsoleFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A client for one PgBouncer's admin console. It uses one connection for commands that return
 * immediately and a few for {@code PAUSE}, and keeps them open until PgBouncer shuts down. They
 * count as PgBouncer clients, so there are never more than {@link #PAUSE_CONNECTIONS} plus one.
 * Each query holds one statement and uses the simple query protocol.
 */
public final class PgBouncerConsole implements Console {

    private static final Logger LOG = Logger.getLogger(PgBouncerConsole.class);

    /** The timeout of a console command. It is generous, because a timeout costs a new login. */
    static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The maximum number of connections for {@code PAUSE}. Up to this many databases get their own
     * connection; more databases share them.
     */
    private static final int PAUSE_CONNECTIONS = 4;

    private final NodeAddress address;
    private final ConsoleDialer dialer;
    private final Runnable onLost;
    private final List<PauseConnection> pauseConnections;
    private final Map<String, PauseConnection> assigned = new HashMap<>();
    private final AtomicBoolean pinging = new AtomicBoolean();
    private @Nullable Session session;
    private boolean versionReported;

    /**
     * Creates a console client without connecting.
     *
     * @param login the login of a user in {@code admin_users}
     * @param pauseBound how long a {@code PAUSE} may remain unanswered before its connection is
     *     closed
     * @param onLost called from any thread when the console connection is lost; must not block
     */
    public PgBouncerConsole(
            NodeAddress address,
            Login login,
            NodeDialer dialer,
            Duration pauseBound,
            Runnable onLost) {
        this.address = address;
        this.dialer = new ConsoleDialer(dialer, address, login);
        this.pauseConnections =
                Stream.generate(() -> new PauseConnection(this.dialer, pauseBound))
                        .limit(PAUSE_CONNECTIONS)
                        .toList();
        this.onLost = onLost;
    }

    @Override
    public Map<String, DatabaseState> databases() throws ConsoleFailure {
        return ConsoleAnswers.databases(query("SHOW DATABASES"));
    }

    @Override
    public List<ServerConnection> servers() throws ConsoleFailure {
        return ConsoleAnswers.servers(query("SHOW SERVERS"));
    }

    @Override
    public List<PoolUse> pools() throws ConsoleFailure {
        return ConsoleAnswers.pools(query("SHOW POOLS"));
    }

    @Override
    public void reconnect(String database) throws ConsoleFailure {
        query("RECONNECT " + ConsoleAnswers.quoted(database));
    }

    @Override
    public boolean isGloballyPaused() throws ConsoleFailure {
        return ConsoleAnswers.globallyPaused(query("SHOW STATE"));
    }

    @Override
    public void reload() throws ConsoleFailure {
        query("RELOAD");
    }

    @Override
    public void resume(String database) throws ConsoleFailure {
        try {
            session().query("RESUME " + ConsoleAnswers.quoted(database), STATEMENT_TIMEOUT);
        } catch (NodeException e) {
            if (!ConsoleAnswers.notPaused(e)) {
                throw failure(e);
            }
        }
        pauseConnection(database).abandonPause();
    }

    @Override
    public void pause(List<String> databases, Duration wait) throws ConsoleFailure {
        CompletableFuture<?>[] answers =
                databases.stream()
                        .collect(Collectors.groupingBy(this::pauseConnection))
                        .entrySet()
                        .stream()
                        .map(share -> share.getKey().pause(share.getValue()))
                        .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(answers).get(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            LOG.debugf("PAUSE is waiting for running transactions console=%s", address);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof NodeException n
                    ? failure(n)
                    : new ConsoleFailure(address + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsoleFailure(address + ": interrupted", e);
        }
    }

    @Override
    public boolean isDrained(List<String> databases) {
        List<PauseConnection> own = databases.stream().map(this::pauseConnection).toList();
        if (assigned.size() <= PAUSE_CONNECTIONS
                && own.stream().allMatch(PauseConnection::pauseAcknowledged)) {
            return true;
        }
        try {
            Session one = session();
            Rows paused = one.query("SHOW DATABASES", STATEMENT_TIMEOUT);
            Rows pools = one.query("SHOW POOLS", STATEMENT_TIMEOUT);
            Rows servers = one.query("SHOW SERVERS", STATEMENT_TIMEOUT);
            return ConsoleAnswers.pausedAndDrained(databases, paused, pools, servers);
        } catch (NodeException e) {
            LOG.debugf("cannot check for running transactions console=%s reason=%s", address, e);
            return false;
        }
    }

    /**
     * Disconnects only the affected clients, with {@code KILL_CLIENT}. Before PgBouncer 1.24, which
     * added that command, it closes all connections of the database.
     */
    @Override
    public void killConnections(String database, List<ServerConnection> servers)
            throws ConsoleFailure {
        Rows clients = query("SHOW CLIENTS");
        if (!clients.columns().contains("id")) {
            query("KILL " + ConsoleAnswers.quoted(database));
            resume(database);
            return;
        }
        Map<String, String> ids = ConsoleAnswers.clientIds(clients);
        for (ServerConnection server : servers) {
            String id = ids.get(server.link());
            if (id != null) {
                kill(id);
            }
        }
    }

    private void kill(String client) throws ConsoleFailure {
        try {
            session().query("KILL_CLIENT " + client, STATEMENT_TIMEOUT);
        } catch (NodeException e) {
            if (e.kind() != NodeException.Kind.SQL) {
                throw failure(e);
            }
            LOG.debugf("client has already disconnected console=%s client=%s", address, client);
        }
    }

    @Override
    public void keepConnected(List<String> databases) {
        databases.stream()
                .map(this::pauseConnection)
                .distinct()
                .forEach(PauseConnection::keepConnected);
        Session kept = session;
        if (kept != null && pinging.compareAndSet(false, true)) {
            Thread.ofVirtual().name("ping " + address).start(() -> closeIfShuttingDown(kept));
        }
    }

    /**
     * Closes the console session if PgBouncer is shutting down. The next use of the console is then
     * refused, which also closes the pause connections.
     */
    private void closeIfShuttingDown(Session kept) {
        try {
            if (dialer.refused()) {
                LOG.infof(
                        "PgBouncer refuses new connections and may be shutting down, disconnecting from its console console=%s",
                        address);
                kept.abort();
            }
        } finally {
            pinging.set(false);
        }
    }

    @Override
    public void close() {
        pauseConnections.forEach(PauseConnection::close);
        Session open = session;
        if (open != null) {
            open.close();
        }
    }

    private PauseConnection pauseConnection(String database) {
        return assigned.computeIfAbsent(
                database, d -> pauseConnections.get(assigned.size() % PAUSE_CONNECTIONS));
    }

    private Rows query(String sql) throws ConsoleFailure {
        try {
            return session().query(sql, STATEMENT_TIMEOUT);
        } catch (NodeException e) {
            throw failure(e);
        }
    }

    private Session session() throws NodeException {
        Session open = session;
        if (open != null && open.isOpen()) {
            return open;
        }
        Session fresh = dialed();
        requireAdminRights(fresh);
        fresh.onClosed(onLost);
        session = fresh;
        String version = fresh.query("SHOW VERSION", STATEMENT_TIMEOUT).singleText();
        if (!versionReported) {
            versionReported = true;
            LOG.infof("connected to the PgBouncer console console=%s version=%s", address, version);
            if (ConsoleAnswers.vulnerable(version)) {
                LOG.warnf(
                        "a client of %s can run statements as another user (CVE-2026-145683), unless its distributor has fixed that; upgrade to 1.26.2 console=%s",
                        version, address);
            }
        }
        return fresh;
    }

    /**
     * Verifies that the console user has admin rights. A user in {@code stats_users} can read
     * everything, and would otherwise fail only at the first admin command, while clients are
     * waiting for it. The test resumes the console database, which has no effect because that is
     * never paused.
     */
    private void requireAdminRights(Session fresh) throws NodeException {
        try {
            fresh.query("RESUME pgbouncer", STATEMENT_TIMEOUT);
        } catch (NodeException e) {
            if (!ConsoleAnswers.notPaused(e)) {
                fresh.close();
                throw ConsoleAnswers.isAdminAccessDenied(e)
                        ? new NodeException(
                                NodeException.Kind.REJECTED,
                                e.sqlState(),
                                "%s has read-only access to the console; add it to admin_users in pgbouncer.ini, and reload PgBouncer"
                                        .formatted(dialer.login().role().user()),
                                e)
                        : e;
            }
        }
    }

    private Session dialed() throws NodeException {
        try {
            return dialer.dial();
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.REFUSED) {
                pauseConnections.forEach(PauseConnection::disconnect);
            }
            throw e;
        }
    }

    private ConsoleFailure failure(NodeException e) {
        return new ConsoleFailure("PgBouncer console of " + address + ": " + e.getMessage(), e);
    }
}

package io.pgbaton.connect.postgres;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.Encryption;
import io.pgbaton.cluster.spec.Hosts;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.connect.dns.HostResolver;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.postgres.UnfinishedLogins.Attempt;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Connects to PostgreSQL nodes and PgBouncer admin consoles with the Vert.x client. Calls block, so
 * use virtual threads and never an event loop.
 *
 * <p>The client's own connect timeout covers only TCP. Against a frozen server the startup phase
 * stays pending, and an abandoned attempt may still succeed and leak a backend. This class
 * therefore puts a deadline on the whole login, and closes a connection that succeeds too late.
 */
public final class PgDialer implements NodeDialer {

    /** The TCP connect timeout of a ping, which ends an attempt that its caller has abandoned. */
    private static final Duration PING_ENDS = Duration.ofSeconds(3);

    /**
     * The GSSENCRequest message: its length and the code 1234, 5680. Not static, because a native
     * build rejects buffers in static fields.
     */
    private final Buffer gssEncRequest = Buffer.buffer().appendInt(8).appendInt(80877104);

    private final Vertx vertx;
    private final NetClient pings;
    private final UnfinishedLogins unfinished;
    private final Duration patience;
    private final AuthMethodHistory knownLogins = new AuthMethodHistory();

    /** The servers that are known to accept only encrypted connections. */
    private final Set<NodeAddress> encrypted = ConcurrentHashMap.newKeySet();

    /**
     * Creates a dialer that uses the event loops of the given Vert.x instance, without owning it.
     * Each session's login begins after the call, which a check of reloaded settings relies on.
     */
    public PgDialer(Vertx vertx) {
        this(vertx, Duration.ZERO);
    }

    /**
     * Creates a dialer for callers that connect repeatedly. It uses the event loops of the given
     * Vert.x instance, without owning it.
     *
     * @param patience the total time allowed for a login that outlasts its caller's timeout and is
     *     resumed by the next caller; applies only to the startup phase, because a TCP connect ends
     *     with its caller's timeout
     */
    public PgDialer(Vertx vertx, Duration patience) {
        SaltedPasswords.installCache();
        this.vertx = vertx;
        this.patience = patience;
        this.unfinished = new UnfinishedLogins(vertx);
        this.pings =
                vertx.createNetClient(
                        new NetClientOptions()
                                .setTcpNoDelay(true)
                                .setConnectTimeout((int) PING_ENDS.toMillis()));
    }

    /**
     * Connects with the encryption that the role's options specify. With {@code sslmode=allow} it
     * first tries without TLS, which is fastest while clients are waiting. If the server requires
     * TLS, it uses TLS for this and all later connections to that server.
     */
    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        if (login.role().encryption().mode() != Encryption.Mode.ALLOW) {
            return connect(address, login, timeout, true);
        }
        boolean known = encrypted.contains(address);
        try {
            return connect(address, login, timeout, known);
        } catch (NodeException e) {
            if (known && (e.kind() == NodeException.Kind.BROKEN || suggestsOtherTlsMode(e))) {
                // The server may now accept only unencrypted connections; the next attempt finds
                // out.
                encrypted.remove(address);
            }
            if (known || !suggestsOtherTlsMode(e)) {
                throw e;
            }
            return encrypted(address, login, timeout, e);
        }
    }

    private Session encrypted(
            NodeAddress address, Login login, Duration timeout, NodeException refused)
            throws NodeException {
        try {
            Session session = connect(address, login, timeout, true);
            encrypted.add(address);
            return session;
        } catch (NodeException e) {
            refused.addSuppressed(e);
            throw refused;
        }
    }

    /**
     * Returns whether a failure suggests switching TLS on or off: pg_hba.conf has no matching line,
     * or PgBouncer requires TLS.
     */
    private static boolean suggestsOtherTlsMode(NodeException e) {
        return "28000".equals(e.sqlState())
                || String.valueOf(e.getMessage()).contains("SSL required");
    }

    private Session connect(NodeAddress address, Login login, Duration timeout, boolean demanded)
            throws NodeException {
        Wanted wanted = new Wanted(address, login, demanded);
        Attempt attempt = unfinished.take(wanted).orElse(null);
        Duration left = timeout;
        if (attempt != null && patience.isZero()) {
            left = awaitEnd(address, attempt, timeout);
            attempt = null;
        }
        if (attempt == null) {
            attempt = begin(wanted, left, life(timeout));
        }
        boolean taken = false;
        try {
            PgConnection connection = await(address, attempt.answer(), left);
            taken = true;
            attempt.finish();
            return new PgSession(address, connection);
        } catch (NodeException e) {
            String flaw = attempt.tls().certificateProblem();
            if (flaw == null) {
                throw e;
            }
            // Some server responded, so a bad certificate is no evidence that the node is dead.
            throw new NodeException(NodeException.Kind.REJECTED, null, address + " " + flaw, e);
        } finally {
            if (!taken) {
                unfinished.park(attempt);
            }
        }
    }

    /** Waits for an earlier caller's login to end, and returns what is left of the timeout. */
    private Duration awaitEnd(NodeAddress address, Attempt earlier, Duration timeout)
            throws NodeException {
        long began = System.nanoTime();
        try {
            await(address, earlier.over(), timeout);
        } catch (NodeException e) {
            unfinished.park(earlier);
            throw e;
        }
        unfinished.discard(earlier);
        return timeout.minusNanos(Math.min(timeout.toNanos(), System.nanoTime() - began));
    }

    /**
     * Returns how long a login is kept. Without patience, it outlives its caller only if the event
     * loop was behind for more than a quarter of the timeout.
     */
    private Duration life(Duration timeout) {
        return timeout.compareTo(patience) < 0 ? patience : timeout.minus(timeout.dividedBy(4));
    }

    private Attempt begin(Wanted wanted, Duration timeout, Duration life) throws NodeException {
        NodeAddress address = wanted.address();
        Login login = wanted.login();
        ClientTls tls = new ClientTls(login.role().encryption(), wanted.demanded());
        PgConnectOptions options = options(address, login, timeout);
        tls.set(options);
        // No impostor can answer at a loopback address.
        boolean known = login.role().encryption().verifies() || Hosts.loopback(address.host());
        return unfinished.begin(
                wanted,
                tls,
                known
                        ? PgConnection.connect(vertx, options)
                        : UnverifiedServers.connect(vertx, options, knownLogins),
                life);
    }

    /** The key that identifies a login, so that a later caller can resume an unfinished one. */
    private record Wanted(NodeAddress address, Login login, boolean demanded) {}

    /**
     * Requests GSSAPI encryption, and disconnects when the response arrives. A new backend responds
     * before it authenticates or reads a catalog. It logs nothing except the connection itself, if
     * {@code log_connections} is on (PostgreSQL manual, "Message Flow", GSSENCRequest;
     * backend_startup.c, ProcessStartupPacket).
     */
    @Override
    public void ping(NodeAddress address, Login login, Duration timeout) throws NodeException {
        CompletableFuture<Byte> answer = new CompletableFuture<>();
        Future<NetSocket> pending = pings.connect(resolve(address, timeout));
        pending.onFailure(answer::completeExceptionally)
                .onSuccess(
                        socket -> {
                            socket.handler(bytes -> answer.complete(bytes.getByte(0)));
                            socket.exceptionHandler(answer::completeExceptionally);
                            socket.closeHandler(
                                    v ->
                                            answer.completeExceptionally(
                                                    new ClosedChannelException()));
                            socket.write(gssEncRequest.copy())
                                    .onFailure(answer::completeExceptionally);
                        });
        try {
            byte said = await(address, answer, timeout);
            if (said != 'G' && said != 'N') {
                throw new NodeException(
                        NodeException.Kind.REJECTED,
                        null,
                        address + " is not accepting new connections");
            }
        } finally {
            pending.onSuccess(NetSocket::close);
        }
    }

    /**
     * Resolves the host before Vert.x sees it, because Vert.x would do that on an event loop. The
     * result keeps the name, which TLS verifies.
     */
    private static SocketAddress resolve(NodeAddress address, Duration timeout)
            throws NodeException {
        InetAddress host =
                await(address, HostResolver.shared().resolve(address.host()), timeout).getFirst();
        return ServerAddress.isIpLiteral(address.host())
                ? SocketAddress.inetSocketAddress(address.port(), address.host())
                : SocketAddress.inetSocketAddress(new InetSocketAddress(host, address.port()));
    }

    private static <T> T await(NodeAddress address, CompletableFuture<T> answer, Duration timeout)
            throws NodeException {
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw Failures.ofConnect(address, e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw new NodeException(
                    NodeException.Kind.SILENT,
                    null,
                    address + " did not answer within " + timeout.toMillis() + " ms",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException(
                    NodeException.Kind.SILENT, null, address + ": interrupted while connecting", e);
        }
    }

    private static PgConnectOptions options(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        // Send only parameters that PgBouncer's console also accepts: it rejects extra_float_digits
        // (08P01).
        Map<String, String> properties = new HashMap<>();
        properties.put("application_name", login.applicationName());
        properties.put("client_encoding", "utf8");
        properties.put("DateStyle", "ISO");
        if (login.replication()) {
            properties.put("replication", "database");
        }
        if (login.replication()
                || login.applicationName().equals(ControlSession.APPLICATION_NAME)) {
            // These sessions never pass a pool. After their host is lost, they would hold a WAL
            // sender or the node's lock.
            properties.put("tcp_keepalives_idle", "1");
            properties.put("tcp_keepalives_interval", "1");
            properties.put("tcp_keepalives_count", "3");
            properties.put("tcp_user_timeout", "3s");
        }
        return new ResolvedOptions(resolve(address, timeout))
                .setHost(address.host())
                .setPort(address.port())
                .setUser(login.role().user())
                .setPassword(password(login))
                .setDatabase(login.database())
                .setProperties(properties)
                .setPipeliningLimit(PgSession.SENT_TOGETHER)
                .setConnectTimeout((int) Math.max(1, timeout.toMillis()))
                .setTcpKeepAlive(true)
                .setTcpNoDelay(true);
    }

    /** Options that connect to an address that is already resolved. */
    private static final class ResolvedOptions extends PgConnectOptions {
        private final SocketAddress server;

        ResolvedOptions(SocketAddress server) {
            this.server = server;
        }

        @Override
        public SocketAddress getSocketAddress() {
            return server;
        }
    }

    private static String password(Login login) throws NodeException {
        if (login.password() != null) {
            return login.password();
        }
        try {
            return PasswordFile.read(login.role().passwordFile());
        } catch (UnusablePasswordFile e) {
            throw new NodeException(
                    NodeException.Kind.NOT_DIALLED,
                    null,
                    "no password for " + login.role().user() + ": " + e.getMessage(),
                    e);
        }
    }
}

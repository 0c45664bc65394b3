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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Connects to PostgreSQL nodes and PgBouncer admin consoles with the Vert.x client. Calls block, so
 * use virtual threads and never an event loop.
 *
 * <p>The dialer owns the socket of each login. When the caller's timeout expires, the socket is
 * closed, unless the login is {@linkplain Login#resumable resumable} (docs/design/decisions/0143).
 */
public final class PgDialer implements NodeDialer {

    /** The TCP connect timeout of a ping, which ends an attempt that its caller has abandoned. */
    private static final Duration PING_CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** The longest TCP connect timeout. Later retransmissions would be too far apart. */
    private static final long MAX_CONNECT_MILLIS = 10_000;

    /**
     * The GSSENCRequest message: its length and the code 1234, 5680. Not static, because a native
     * build rejects buffers in static fields.
     */
    private final Buffer gssEncRequest = Buffer.buffer().appendInt(8).appendInt(80877104);

    private final Vertx vertx;
    private final NetClient pings;
    private final LongSupplier nanoTime;
    private final LoginSlots slots;
    private final AuthMethodHistory knownLogins = new AuthMethodHistory();

    /** The servers that are known to accept only encrypted connections. */
    private final Set<NodeAddress> encrypted = ConcurrentHashMap.newKeySet();

    /** The servers that are known to lack TLS. */
    private final Set<NodeAddress> unencrypted = ConcurrentHashMap.newKeySet();

    /** Creates a dialer that uses the event loops of a Vert.x instance, without owning it. */
    public PgDialer(Vertx vertx) {
        this(vertx, System::nanoTime);
    }

    /**
     * @param nanoTime the monotonic clock by which unfinished logins age
     */
    PgDialer(Vertx vertx, LongSupplier nanoTime) {
        SaltedPasswords.installCache();
        this.vertx = vertx;
        this.nanoTime = nanoTime;
        this.slots = new LoginSlots(vertx, nanoTime);
        this.pings =
                vertx.createNetClient(
                        new NetClientOptions()
                                .setTcpNoDelay(true)
                                .setConnectTimeout((int) PING_CONNECT_TIMEOUT.toMillis()));
    }

    /**
     * Connects with the encryption that the role's options specify. With {@code sslmode=allow} it
     * first tries without TLS, which is fastest while clients are waiting. If the server requires
     * TLS, it uses TLS for this and all later connections to that server.
     */
    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        if (login.role().encryption().mode() == Encryption.Mode.PREFER) {
            return preferringTls(address, login, timeout);
        }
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

    /**
     * Tries with TLS, and like libpq without it if the server lacks TLS or pg_hba.conf rejects the
     * login. The client's own fallback would connect twice for every login, and again after a
     * timeout.
     */
    private Session preferringTls(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        boolean tls = !unencrypted.contains(address);
        try {
            return connect(address, login, timeout, tls);
        } catch (NodeException first) {
            if (Failures.lacksTls(first)) {
                unencrypted.add(address);
                return connect(address, login, timeout, false);
            }
            if (!suggestsOtherTlsMode(first)) {
                throw first;
            }
            try {
                Session session = connect(address, login, timeout, !tls);
                unencrypted.remove(address);
                return session;
            } catch (NodeException second) {
                first.addSuppressed(second);
                throw first;
            }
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
            if (e.kind() == NodeException.Kind.SILENT) {
                // The next call must not discard a slow login for another one without TLS.
                encrypted.add(address);
            }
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
        Request request =
                new Request(address, login, demanded, resolve(address, timeout), password(login));
        if (login.purpose() != null) {
            return resumeOrBegin(request, timeout);
        }
        PendingLogin pending = begin(request, timeout);
        try {
            return new PgSession(address, await(address, pending, timeout, timeout), Duration.ZERO);
        } catch (NodeException e) {
            pending.close();
            throw e;
        }
    }

    /** Everything that a login depends on. A login is resumed only for an equal request. */
    private record Request(
            NodeAddress address,
            Login login,
            boolean demanded,
            SocketAddress server,
            String password) {

        /** Returns the values that change while the address and the login stay the same. */
        Object parameters() {
            return List.of(demanded, server.hostAddress(), password);
        }

        @Override
        public String toString() {
            return login + " at " + address;
        }
    }

    private Session resumeOrBegin(Request request, Duration timeout) throws NodeException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try (LoginSlots.Slot slot = slots.acquire(request.address(), request.login(), timeout)) {
            PendingLogin earlier = slot.resume(request.parameters());
            if (earlier != null) {
                try {
                    return finish(slot, request, earlier, deadline, timeout);
                } catch (NodeException e) {
                    // The end of an old socket says nothing about the node's present state.
                    if (!earlier.result().isCompletedExceptionally() || e.sqlState() != null) {
                        throw e;
                    }
                    slot.discard();
                }
            }
            return finish(slot, request, begin(request, timeout), deadline, timeout);
        }
    }

    private static Session finish(
            LoginSlots.Slot slot,
            Request request,
            PendingLogin pending,
            long deadline,
            Duration timeout)
            throws NodeException {
        Duration left = Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
        try {
            PgConnection connection = await(request.address(), pending, left, timeout);
            slot.recordEnd(pending);
            return new PgSession(request.address(), connection, pending.duration());
        } catch (NodeException e) {
            slot.keep(pending, request.parameters());
            throw e;
        }
    }

    private PendingLogin begin(Request request, Duration timeout) throws NodeException {
        NodeAddress address = request.address();
        Encryption encryption = request.login().role().encryption();
        // No impostor can answer at a loopback address.
        boolean verified = encryption.verifies() || Hosts.loopback(address.host());
        String server = request.login().role().user() + "@" + address.host() + ":" + address.port();
        return PendingLogin.begin(
                vertx,
                options(request, timeout),
                new ClientTls(encryption, request.demanded()),
                verified ? null : new CleartextPasswordGuard(knownLogins, server),
                nanoTime);
    }

    private static PgConnection await(
            NodeAddress address, PendingLogin pending, Duration left, Duration timeout)
            throws NodeException {
        try {
            return await(address, pending.result(), left, timeout);
        } catch (NodeException e) {
            String flaw = pending.tls().certificateProblem();
            if (flaw == null) {
                throw e;
            }
            // Some server responded, so a bad certificate is no evidence that the node is dead.
            throw new NodeException(NodeException.Kind.REJECTED, null, address + " " + flaw, e);
        }
    }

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
                .onSuccess(socket -> {
                    socket.handler(bytes -> answer.complete(bytes.getByte(0)));
                    socket.exceptionHandler(answer::completeExceptionally);
                    socket.closeHandler(
                            v -> answer.completeExceptionally(new ClosedChannelException()));
                    socket.write(gssEncRequest.copy()).onFailure(answer::completeExceptionally);
                });
        try {
            byte reported = await(address, answer, timeout, timeout);
            if (reported != 'G' && reported != 'N') {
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
                await(address, HostResolver.shared().resolve(address.host()), timeout, timeout)
                        .getFirst();
        return ServerAddress.isIpLiteral(address.host())
                ? SocketAddress.inetSocketAddress(address.port(), address.host())
                : SocketAddress.inetSocketAddress(new InetSocketAddress(host, address.port()));
    }

    /**
     * @param left the part of the caller's timeout that remains
     */
    private static <T> T await(
            NodeAddress address, CompletableFuture<T> answer, Duration left, Duration timeout)
            throws NodeException {
        try {
            return answer.get(left.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw Failures.ofConnect(address, e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw Failures.ofTimeout(address, timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException(
                    NodeException.Kind.SILENT, null, address + ": interrupted while connecting", e);
        }
    }

    private static PgConnectOptions options(Request request, Duration timeout) {
        NodeAddress address = request.address();
        Login login = request.login();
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
        return new ResolvedOptions(request.server())
                .setHost(address.host())
                .setPort(address.port())
                .setUser(login.role().user())
                .setPassword(request.password())
                .setDatabase(login.database())
                .setProperties(properties)
                .setPipeliningLimit(PgSession.SENT_TOGETHER)
                .setConnectTimeout((int) Math.clamp(timeout.toMillis(), 1L, MAX_CONNECT_MILLIS))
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

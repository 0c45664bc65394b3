package io.pgbaton.connect.postgres;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.tls.CertificateFlaw;
import io.pgbaton.cluster.tls.CertificateTerm;
import io.pgbaton.cluster.tls.UnusablePem;
import io.pgbaton.connect.node.ClientOptions;
import io.pgbaton.connect.node.ClientOptions.Requirement;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.postgres.MessageStream.Message;
import io.pgbaton.connect.postgres.MessageStream.ServerError;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * One connection attempt of {@link LibpqDialer}, on one socket, from connecting to the end of the
 * startup phase.
 */
final class LibpqAttempt {

    private static final String CANNOT_CONNECT_NOW = "57P03";

    private final NodeAddress address;
    private final Login login;
    private final ClientOptions options;
    private final @Nullable AuthMethodHistory methodHistory;
    private boolean triedTls;

    /**
     * Prepares a connection attempt.
     *
     * @param methodHistory the authentication methods that servers have used before, or null if
     *     this server may always ask for the password in clear text
     */
    LibpqAttempt(NodeAddress address, Login login, @Nullable AuthMethodHistory methodHistory) {
        this.address = address;
        this.login = login;
        this.options = Objects.requireNonNull(login.options());
        this.methodHistory = methodHistory;
    }

    /** Returns whether the attempt got as far as a TLS handshake. */
    boolean triedTls() {
        return triedTls;
    }

    /** Connects and logs in. Closes the socket if that fails. */
    Session run(SocketAddress target, Requirement tls, Duration timeout) throws NodeException {
        SocketChannel channel = open(target);
        CompletableFuture<Boolean> inTime = new CompletableFuture<>();
        inTime.completeOnTimeout(false, timeout.toNanos(), TimeUnit.NANOSECONDS)
                .thenAccept(kept -> {
                    if (!kept) {
                        close(channel);
                    }
                });
        try {
            Session session =
                    target instanceof UnixDomainSocketAddress socket
                            ? connectOverUnixSocket(channel, socket)
                            : overTcp(channel, target, tls);
            if (inTime.complete(true)) {
                return session;
            }
            throw silent(timeout);
        } catch (IOException e) {
            throw inTime.isDone() ? silent(timeout) : failure(e);
        } catch (UnusablePem e) {
            throw new NodeException(Kind.NOT_DIALLED, null, address + ": " + e.getMessage(), e);
        } catch (BufferUnderflowException | IllegalArgumentException | IllegalStateException e) {
            throw new NodeException(
                    Kind.BROKEN, null, address + ": the server sent an invalid message", e);
        } finally {
            inTime.complete(false);
        }
    }

    private SocketChannel open(SocketAddress target) throws NodeException {
        try {
            return target instanceof UnixDomainSocketAddress
                    ? SocketChannel.open(StandardProtocolFamily.UNIX)
                    : SocketChannel.open();
        } catch (IOException e) {
            throw new NodeException(Kind.NOT_DIALLED, null, address + ": " + e.getMessage(), e);
        }
    }

    /**
     * Connects over a Unix-domain socket. As in libpq, such a connection never uses TLS, whatever
     * {@code sslmode} is.
     */
    private Session connectOverUnixSocket(SocketChannel channel, UnixDomainSocketAddress socket)
            throws IOException, NodeException {
        if (Files.notExists(socket.getPath())) {
            throw new NodeException(Kind.REFUSED, null, address + ": the socket does not exist");
        }
        channel.connect(socket);
        String wanted = options.peer();
        if (wanted != null) {
            String owner = channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
            if (!wanted.equals(owner)) {
                throw rejected(
                        "requirepeer is %s, but the server runs as %s".formatted(wanted, owner));
            }
        }
        return startUp(
                channel,
                new MessageStream(
                        Channels.newInputStream(channel), Channels.newOutputStream(channel)),
                null);
    }

    private Session overTcp(SocketChannel channel, SocketAddress target, Requirement tls)
            throws IOException, NodeException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        channel.connect(target);
        if (tls != Requirement.DISABLE
                && (options.tls().direct() || LibpqTls.requestTls(channel.socket()))) {
            triedTls = true;
            SSLSocket secured = LibpqTls.handshake(channel.socket(), options);
            return startUp(
                    channel,
                    new MessageStream(secured.getInputStream(), secured.getOutputStream()),
                    secured.getSession());
        }
        if (tls == Requirement.REQUIRE) {
            throw rejected(
                    "the server does not support TLS, and sslmode is "
                            + options.tls().encryption().mode());
        }
        return startUp(
                channel,
                new MessageStream(
                        channel.socket().getInputStream(), channel.socket().getOutputStream()),
                null);
    }

    private Session startUp(SocketChannel channel, MessageStream stream, @Nullable SSLSession tls)
            throws IOException, NodeException {
        CertificateTerm certificate =
                tls == null
                        ? null
                        : CertificateTerm.of((X509Certificate) tls.getPeerCertificates()[0]);
        LibpqAuthentication authentication =
                new LibpqAuthentication(address, login, stream, tls, methodHistory);
        stream.sendStartup(parameters());
        int pid = 0;
        while (true) {
            Message message = stream.read();
            if (message.type() == 'E') {
                ServerError error = message.error();
                throw new NodeException(
                        error.sqlState().equals(CANNOT_CONNECT_NOW)
                                ? Kind.RESTARTING
                                : Kind.REJECTED,
                        error.sqlState(),
                        address + ": " + error.text());
            } else if (message.type() == 'R' && !authentication.accepted()) {
                authentication.handleRequest(message);
            } else if (message.type() != 'N' && !authentication.accepted()) {
                throw MessageStream.notPostgres();
            } else if (message.type() == 'K') {
                pid = message.body().getInt();
            } else if (message.type() == 'Z') {
                return LibpqSession.start(address, stream, () -> close(channel), pid, certificate);
            }
        }
    }

    private Map<String, String> parameters() {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("user", login.role().user());
        parameters.put("database", login.database());
        parameters.put("application_name", login.applicationName());
        parameters.put("client_encoding", "UTF8");
        parameters.put("DateStyle", "ISO");
        if (!options.serverOptions().isEmpty()) {
            parameters.put("options", options.serverOptions());
        }
        return parameters;
    }

    private NodeException failure(IOException e) {
        if (!(e instanceof SSLException)) {
            return Failures.ofConnect(address, e);
        }
        String flaw = CertificateFlaw.describe(e);
        return new NodeException(
                Kind.REJECTED,
                null,
                address
                        + ": "
                        + (flaw == null ? "TLS failed: " + e.getMessage() : "the server " + flaw),
                e);
    }

    private NodeException rejected(String why) {
        return new NodeException(Kind.REJECTED, null, address + ": " + why);
    }

    private NodeException silent(Duration timeout) {
        return new NodeException(
                Kind.SILENT,
                null,
                address + " did not answer within " + timeout.toMillis() + " ms");
    }

    private static void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException _) {
            // Nothing more can be done with this socket.
        }
    }
}

package io.pgbaton.connect.postgres;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.UnixSockets;
import io.pgbaton.cluster.spec.Encryption;
import io.pgbaton.cluster.spec.Hosts;
import io.pgbaton.connect.node.Addresses;
import io.pgbaton.connect.node.ClientOptions.Requirement;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Session;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLException;

/**
 * Connects as libpq does, with the login of a user's connection string ({@code
 * connect.node.ConnectionStringLogin}). The services use {@link PgDialer}; decision 0115 explains
 * why there are two. Thread-safe; calls block.
 */
public final class LibpqDialer implements NodeDialer {

    private static final String INVALID_AUTHORIZATION = "28000";

    private final AuthMethodHistory knownLogins = new AuthMethodHistory();

    public LibpqDialer() {
        SaltedPasswords.installCache();
    }

    /** Tries the host's addresses in order until one answers, each with the whole timeout. */
    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        if (UnixSockets.isDirectory(address.host())) {
            SocketAddress socket =
                    UnixDomainSocketAddress.of(UnixSockets.file(address.host(), address.port()));
            return new LibpqAttempt(address, login, null).run(socket, Requirement.DISABLE, timeout);
        }
        List<InetAddress> candidates = new Addresses().resolveWithin(address.host(), timeout);
        NodeException failure =
                new NodeException(
                        Kind.SILENT, null, address + ": the host name cannot be resolved");
        for (InetAddress candidate : candidates) {
            try {
                return connectOverTcp(
                        address, new InetSocketAddress(candidate, address.port()), login, timeout);
            } catch (NodeException e) {
                if (e.kind() == Kind.REJECTED || e.kind() == Kind.NOT_DIALLED) {
                    throw e;
                }
                failure = e;
            }
        }
        throw failure;
    }

    /**
     * Connects to one TCP address. With {@code sslmode} {@code allow} a rejected connection is
     * retried with TLS, and with {@code prefer} without it.
     */
    private Session connectOverTcp(
            NodeAddress address, SocketAddress target, Login login, Duration timeout)
            throws NodeException {
        Encryption.Mode mode = login.role().encryption().mode();
        Requirement tls =
                switch (mode) {
                    case DISABLE, ALLOW -> Requirement.DISABLE;
                    case PREFER -> Requirement.PREFER;
                    case REQUIRE, VERIFY_CA, VERIFY_FULL -> Requirement.REQUIRE;
                };
        LibpqAttempt first = attempt(address, login);
        try {
            return first.run(target, tls, timeout);
        } catch (NodeException e) {
            boolean otherWay =
                    mode == Encryption.Mode.ALLOW
                            || (mode == Encryption.Mode.PREFER && first.triedTls());
            if (!otherWay || !mayDependOnTls(e)) {
                throw e;
            }
            try {
                return attempt(address, login)
                        .run(
                                target,
                                first.triedTls() ? Requirement.DISABLE : Requirement.REQUIRE,
                                timeout);
            } catch (NodeException second) {
                // If the second attempt fails on the password, pg_hba.conf accepts only that kind
                // of connection, so report that error.
                throw Login.INVALID_PASSWORD.equals(second.sqlState()) ? second : e;
            }
        }
    }

    private LibpqAttempt attempt(NodeAddress address, Login login) {
        boolean verified = login.role().encryption().verifies() || Hosts.loopback(address.host());
        return new LibpqAttempt(address, login, verified ? null : knownLogins);
    }

    /**
     * Returns whether switching TLS on or off may fix a failure: pg_hba.conf has no matching line,
     * PgBouncer requires TLS, or TLS itself failed.
     */
    private static boolean mayDependOnTls(NodeException e) {
        return INVALID_AUTHORIZATION.equals(e.sqlState())
                || String.valueOf(e.getMessage()).contains("SSL required")
                || e.getCause() instanceof SSLException;
    }
}

package io.pgbaton.measure;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.ConnectionStringLogin;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The endpoint to which clients connect: a pool, a load balancer, or the nodes themselves. As in
 * libpq, its hosts are tried in order, and {@code target_session_attrs} selects among them.
 * Thread-safe.
 */
public final class ClientEndpoint {

    private static final String APPLICATION = "pgbaton-measure";

    /**
     * The prefix of the queries that test a server's role. Without the SQL comment, pgpool-II may
     * send them to a standby.
     */
    private static final String ROLE_QUERY_PREFIX = "/*NO LOAD BALANCE*/ select ";

    private final ConnectionStringLogin login;

    /** A query that returns true on an acceptable server; null if any server is acceptable. */
    private final @Nullable String wanted;

    /**
     * Creates an endpoint from a connection string.
     *
     * @throws IllegalArgumentException if the string names no host, or {@code target_session_attrs}
     *     could select a read-only server
     */
    public ClientEndpoint(ConnectionStringLogin login) {
        if (login.string().value("host").or(() -> login.string().value("hostaddr")).isEmpty()) {
            throw new IllegalArgumentException(
                    "the connection string has no host; specify the one that clients use, as in host=pool");
        }
        this.login = login;
        this.wanted =
                switch (login.string().value("target_session_attrs").orElse("any")) {
                    case "any" -> null;
                    case "read-write" ->
                            ROLE_QUERY_PREFIX + "current_setting('transaction_read_only') = 'off'";
                    case "primary" -> ROLE_QUERY_PREFIX + "not pg_is_in_recovery()";
                    default ->
                            throw new IllegalArgumentException(
                                    "the measurement needs to write, so target_session_attrs must be any,"
                                            + " read-write or primary");
                };
    }

    /**
     * Opens a session on the first host that accepts the login and matches {@code
     * target_session_attrs}.
     *
     * @throws NodeException with each host's error, if there is no such host
     */
    Session open(NodeDialer dialer) throws NodeException {
        List<String> output = new ArrayList<>();
        for (NodeAddress named : login.string().servers()) {
            // Use a generic name: messages show both name and address, which would be the same.
            NodeAddress server = new NodeAddress("server", named.host(), named.port());
            try {
                Session session =
                        dialer.connect(
                                server,
                                login.forServer(named, APPLICATION),
                                login.connectTimeout());
                if (isWanted(session)) {
                    return session;
                }
                output.add(server + ": does not accept writes");
            } catch (NodeException e) {
                output.add(Objects.requireNonNullElse(e.getMessage(), server + ": " + e.kind()));
            }
        }
        throw new NodeException(NodeException.Kind.REJECTED, null, String.join("; ", output));
    }

    private boolean isWanted(Session session) throws NodeException {
        boolean is = false;
        try {
            is = wanted == null || session.query(wanted, login.connectTimeout()).isTrue();
            return is;
        } finally {
            if (!is) {
                session.close();
            }
        }
    }

    /** Returns {@code user@hosts/database}, without any secrets. */
    @Override
    public String toString() {
        return login.user() + "@" + login.string() + "/" + login.database();
    }
}

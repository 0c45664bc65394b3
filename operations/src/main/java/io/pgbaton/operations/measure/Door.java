package io.pgbaton.operations.measure;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.TypedLogin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Where clients connect: a pool, a load balancer, or the nodes themselves. Its hosts are tried in
 * order, and {@code target_session_attrs} chooses among them, as in libpq. Thread-safe.
 */
public final class Door {

    private static final String APPLICATION = "pgbaton-measure";

    /** Without the comment pgpool-II may have a standby answer. */
    private static final String ASK = "/*NO LOAD BALANCE*/ select ";

    private final TypedLogin login;

    /** True where a server is the wanted one; null: any is. */
    private final @Nullable String wanted;

    /**
     * @throws IllegalArgumentException if it names no host, or asks for a server that takes no
     *     writes
     */
    public Door(TypedLogin login) {
        if (login.string().value("host").or(() -> login.string().value("hostaddr")).isEmpty()) {
            throw new IllegalArgumentException(
                    "a host is missing; write the one that clients use, as in host=pool");
        }
        this.login = login;
        this.wanted =
                switch (login.string().value("target_session_attrs").orElse("any")) {
                    case "any" -> null;
                    case "read-write" -> ASK + "current_setting('transaction_read_only') = 'off'";
                    case "primary" -> ASK + "not pg_is_in_recovery()";
                    default ->
                            throw new IllegalArgumentException(
                                    "writes are measured, so target_session_attrs is any,"
                                            + " read-write or primary; write one of them");
                };
    }

    /**
     * A session on the first host that gives one.
     *
     * @throws NodeException with what each host said
     */
    Session open(NodeDialer dialer) throws NodeException {
        List<String> said = new ArrayList<>();
        for (NodeAddress named : login.string().servers()) {
            // Messages have name and address, which would be the same.
            NodeAddress server = new NodeAddress("server", named.host(), named.port());
            try {
                Session session =
                        dialer.connect(server, login.at(named, APPLICATION), login.patience());
                if (isWanted(session)) {
                    return session;
                }
                said.add(server + ": takes no writes");
            } catch (NodeException e) {
                said.add(Objects.requireNonNullElse(e.getMessage(), server + ": " + e.kind()));
            }
        }
        throw new NodeException(NodeException.Kind.REJECTED, null, String.join("; ", said));
    }

    private boolean isWanted(Session session) throws NodeException {
        boolean is = false;
        try {
            is = wanted == null || session.query(wanted, login.patience()).isTrue();
            return is;
        } finally {
            if (!is) {
                session.close();
            }
        }
    }

    /** {@code user@hosts/database}, and nothing secret. */
    @Override
    public String toString() {
        return login.user() + "@" + login.string() + "/" + login.database();
    }
}

package io.pgbaton.coordinator.identity;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes one node log in to another through {@code pgbaton.locate_server()}. Each attempt uses its
 * own session, because a backend that waits for DNS cannot be interrupted.
 */
record RouteProbe(NodeDialer dialer, ClusterSpec spec, String source, String target)
        implements RouteChoice.Probe {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Limits the duration of a login attempt, because dblink ignores {@code connect_timeout}. */
    private static final String LIMIT = "set statement_timeout = '2s'";

    private static final String QUERY_CANCELED = "57014";
    private static final Pattern RESULT_FORMAT = Pattern.compile("([0-9]{1,18}) ([0-9A-Fa-f:.]*)");

    @Override
    public RouteChoice.@Nullable Answer locate(@Nullable String address) throws NodeException {
        Login login = Login.readOnly(spec.credentials().control(), ControlSession.DATABASE);
        try (Session session = dialer.connect(spec.nodeOrThrow(source).address(), login, TIMEOUT)) {
            session.query(LIMIT, TIMEOUT);
            return locate(
                    session,
                    Conninfo.withHostaddr(Conninfo.forReplicationLogin(spec, target), address));
        }
    }

    private RouteChoice.@Nullable Answer locate(Session session, String conninfo)
            throws NodeException {
        String sql =
                "select pgbaton.locate_server(%s, %s)"
                        .formatted(
                                Sql.literal(spec.credentials().replication().user()),
                                Sql.literal(conninfo));
        try {
            Matcher answer =
                    RESULT_FORMAT.matcher(
                            Objects.requireNonNullElse(session.query(sql, TIMEOUT).single(), ""));
            return answer.matches()
                    ? new RouteChoice.Answer(Long.parseLong(answer.group(1)), answer.group(2))
                    : null;
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.SILENT || QUERY_CANCELED.equals(e.sqlState())) {
                return null;
            }
            throw e;
        }
    }
}

package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.operations.readiness.LoginAttempt.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes a node log in to other nodes as a standby would, with its own password file, certificates
 * and network route (docs/design/decisions/0111). The test uses a separate connection, so a running
 * stream is not affected.
 */
public final class ReplicationLoginProbe {

    private static final String GRANTED =
            "select has_function_privilege(to_regprocedure('pgbaton.test_replication_login(name, text)'), 'execute')";

    /**
     * The parameters of a replication connection. A WAL receiver looks up its password under this
     * database name (libpqwalreceiver.c).
     */
    private static final String STREAM = " dbname=replication replication=true";

    private static final String REWIND = " dbname=postgres";

    /**
     * Limits a login to the time that a standby would wait. A statement timeout is needed because
     * dblink ignores connect_timeout.
     */
    private static final String TIMEOUT = "set statement_timeout = '2s'";

    private static final String CANCELED = "57014";
    private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(4);

    private final NodeDialer dialer;
    private final ClusterSpec spec;
    private final ReplicationRoutes routes;

    public ReplicationLoginProbe(NodeDialer dialer, ClusterSpec spec, ReplicationRoutes routes) {
        this.routes = routes;
        this.dialer = dialer;
        this.spec = spec;
    }

    /**
     * Tests the login from the source node to each target in turn, and returns one result for each.
     */
    public List<LoginAttempt> probeFrom(String source, List<String> targets) {
        List<LoginAttempt> attempts = new ArrayList<>();
        String untested = "the current grants.sql has not been run";
        Login login = Login.readOnly(spec.credentials().control(), ControlSession.DATABASE);
        try (Session session =
                dialer.connect(spec.nodeOrThrow(source).address(), login, WAIT_TIMEOUT)) {
            if (session.query(GRANTED, WAIT_TIMEOUT).isTrue()) {
                session.query(TIMEOUT, WAIT_TIMEOUT);
                for (String target : targets) {
                    attempts.add(attempt(session, source, target));
                }
            }
        } catch (NodeException e) {
            untested = String.valueOf(e.getMessage());
        }
        for (String target : targets.subList(attempts.size(), targets.size())) {
            attempts.add(new LoginAttempt(source, target, Result.UNTESTED, untested));
        }
        return attempts;
    }

    private LoginAttempt attempt(Session session, String source, String target)
            throws NodeException {
        String conninfo =
                Conninfo.withHostaddr(
                        Conninfo.forReplicationLogin(spec, target), routes.address(source, target));
        String error = tryLogin(session, conninfo + STREAM);
        if (error != null) {
            return new LoginAttempt(source, target, Result.FAILED, error);
        }
        error = tryLogin(session, conninfo + REWIND);
        return error == null
                ? new LoginAttempt(source, target, Result.SUCCEEDED, "")
                : new LoginAttempt(source, target, Result.NO_REWIND, error);
    }

    /**
     * Returns the login's error, or null on success. Retries once after a timeout, which may only
     * mean that the host was busy.
     */
    private @Nullable String tryLogin(Session session, String conninfo) throws NodeException {
        String sql =
                "select pgbaton.test_replication_login(%s, %s)"
                        .formatted(
                                Sql.literal(spec.credentials().replication().user()),
                                Sql.literal(conninfo));
        for (int tries = 0; tries < 2; tries++) {
            try {
                return session.query(sql, WAIT_TIMEOUT).single();
            } catch (NodeException e) {
                if (!CANCELED.equals(e.sqlState())) {
                    throw e;
                }
            }
        }
        return "no response within 2 s";
    }
}

package io.pgbaton.operations.apply;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.pcp.Pcp;
import io.pgbaton.connect.pcp.PcpFailure;
import io.pgbaton.operations.adoption.Grants;
import io.pgbaton.operations.readiness.LoginAttempt;
import io.pgbaton.operations.readiness.ReplicationLoginProbe;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One attempt to use a login or an address of a cluster file. It changes nothing. */
@FunctionalInterface
interface AccessAttempt {

    void run(NodeDialer dialer) throws NodeException;

    /** Runs the attempt, and returns its error, or null on success. */
    default @Nullable NodeException failure(NodeDialer dialer) {
        try {
            run(dialer);
            return null;
        } catch (NodeException e) {
            return e;
        }
    }

    static AccessAttempt login(NodeAddress server, ClusterSpec.Role role, String database) {
        return dialer ->
                dialer.connect(server, Login.readOnly(role, database), ServerCheck.TIMEOUT).close();
    }

    /** Makes one node log in to another as the replication role. */
    static AccessAttempt replication(String source, String target, ClusterSpec spec) {
        return dialer -> {
            LoginAttempt attempt =
                    new ReplicationLoginProbe(dialer, spec, ReplicationRoutes.NONE)
                            .probeFrom(source, List.of(target))
                            .getFirst();
            if (attempt.result() == LoginAttempt.Result.FAILED) {
                throw rejected(source + " " + attempt.failure(spec.credentials().replication()));
            }
            if (attempt.result() == LoginAttempt.Result.UNTESTED) {
                throw new NodeException(NodeException.Kind.NOT_DIALLED, null, attempt.detail());
            }
        };
    }

    /** Checks that the three roles have the privileges that adoption requires. */
    static AccessAttempt privileges(NodeAddress primary, ClusterSpec spec) {
        return dialer -> {
            String query =
                    Grants.of(spec.credentials()).stream()
                            .map(grant ->
                                    "case when not %s then %s end"
                                            .formatted(
                                                    grant.check(), Sql.literal(grant.statement())))
                            .collect(Collectors.joining(", ", "select coalesce(", ")"));
            Login login = Login.readOnly(spec.credentials().control(), ControlSession.DATABASE);
            try (Session session = dialer.connect(primary, login, ServerCheck.TIMEOUT)) {
                String missing = session.query(query, ServerCheck.TIMEOUT).single();
                if (missing != null) {
                    throw rejected("the first missing privilege is: " + missing);
                }
            }
        };
    }

    static AccessAttempt ping(ClusterSpec.Pool pool, ClusterSpec spec) {
        return dialer ->
                dialer.ping(
                        new NodeAddress(pool.name(), pool.host(), pool.port()),
                        Login.readOnly(spec.credentials().monitor(), ControlSession.DATABASE),
                        ServerCheck.TIMEOUT);
    }

    /** Logs in to a pool's admin interface, if the pool has credentials. */
    static AccessAttempt admin(ClusterSpec.Pool pool) {
        ClusterSpec.Role user = pool.credentials();
        if (user == null) {
            return _ -> {};
        }
        NodeAddress admin = new NodeAddress(pool.name(), pool.host(), pool.adminPort());
        return switch (pool.type()) {
            case PGBOUNCER -> login(admin, user, "pgbouncer");
            case PGPOOL -> _ -> logInToPcp(admin, user);
        };
    }

    /** Logs in to a pool's first database as the health-monitors do. */
    static AccessAttempt throughPool(ClusterSpec.Pool pool, ClusterSpec spec) {
        ClusterSpec.Role monitor = spec.credentials().monitor();
        ClusterSpec.Role own = Objects.requireNonNullElse(pool.credentials(), monitor);
        return login(
                new NodeAddress(pool.name(), pool.host(), pool.port()),
                new ClusterSpec.Role(monitor.user(), monitor.passwordFile(), own.encryption()),
                pool.databases().getFirst());
    }

    private static void logInToPcp(NodeAddress admin, ClusterSpec.Role user) throws NodeException {
        try {
            Pcp.open(admin, user, ServerCheck.TIMEOUT).close();
        } catch (PcpFailure e) {
            throw new NodeException(
                    ServerCheck.hasPassword(user)
                            ? NodeException.Kind.REJECTED
                            : NodeException.Kind.NOT_DIALLED,
                    null,
                    String.valueOf(e.getMessage()),
                    e);
        }
    }

    private static NodeException rejected(String reason) {
        return new NodeException(NodeException.Kind.REJECTED, null, reason);
    }
}

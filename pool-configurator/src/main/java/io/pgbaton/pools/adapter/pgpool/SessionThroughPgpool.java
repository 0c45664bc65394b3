package io.pgbaton.pools.adapter.pgpool;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.pcp.PgpoolVersion;
import io.pgbaton.pools.domain.ReachedNode;
import io.pgbaton.pools.domain.Target;
import io.pgbaton.pools.reconcile.ConsoleFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/** Connects through pgpool-II as a new client, to find out which node pgpool routes to. */
public final class SessionThroughPgpool {

    private static final Logger LOG = Logger.getLogger(SessionThroughPgpool.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(1);

    /**
     * Returns the query that describes the node reached. Its leading SQL comment stops pgpool from
     * sending it to a standby (pgpool-II manual, "Load Balancing"). A node with no streaming row in
     * {@code pg_stat_replication} has no standbys.
     */
    private static String reachedNodeQuery(String identified) {
        return """
        /*NO LOAD BALANCE*/ SELECT pg_is_in_recovery() AS recovering, \
        CASE WHEN NOT pg_is_in_recovery() THEN \
        substr(pg_walfile_name(pg_current_wal_insert_lsn()), 1, 8) END AS timeline, \
        %s AS identified, s.application_name AS standby \
        FROM (VALUES (1)) AS one LEFT JOIN pg_stat_replication AS s ON s.state = 'streaming'\
        """
                .formatted(identified);
    }

    private final NodeDialer dialer;
    private final NodeAddress address;
    private final Login login;
    private boolean versionReported;

    /**
     * Creates an instance without connecting.
     *
     * @param address the address at which pgpool accepts clients
     */
    public SessionThroughPgpool(NodeDialer dialer, NodeAddress address, Login login) {
        this.dialer = dialer;
        this.address = address;
        this.login = login;
    }

    /** Opens a new session through pgpool, and returns the node that it reaches. */
    ReachedNode reached(Target target) throws ConsoleFailure {
        Session session = open();
        try {
            ReachedNode reached = ask(session, target);
            reportVersion(session);
            return reached;
        } catch (NodeException e) {
            throw new ConsoleFailure("query through pgpool failed: " + e.getMessage(), e);
        } finally {
            session.close();
        }
    }

    /** Returns the nodes that stream from the target, by querying the target directly. */
    Set<String> standbysOf(Target target) throws ConsoleFailure {
        try {
            return directly(target).streaming();
        } catch (NodeException e) {
            throw new ConsoleFailure(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns whether the server at the target's address is the primary; empty if unknown. */
    Optional<Boolean> verifyPrimary(Target target) {
        try {
            return Optional.of(directly(target).identified());
        } catch (NodeException e) {
            LOG.debugf(
                    "cannot identify the primary node=%s cause=%s", target.node(), e.getMessage());
            return Optional.empty();
        }
    }

    private ReachedNode directly(Target target) throws NodeException {
        NodeAddress node = new NodeAddress(target.node(), target.host(), target.port());
        try (Session session = dialer.connect(node, login, CONNECT_TIMEOUT)) {
            return ask(session, target);
        }
    }

    private static ReachedNode ask(Session session, Target target) throws NodeException {
        PrimaryCheck check = target.check();
        return reached(
                session.query(
                        reachedNodeQuery(check == null ? "true" : check.sql()), STATEMENT_TIMEOUT));
    }

    private Session open() throws ConsoleFailure {
        try {
            return dialer.connect(address, login, CONNECT_TIMEOUT);
        } catch (NodeException e) {
            String repair =
                    e.kind() == NodeException.Kind.REJECTED
                            ? "; check that %s is in pgpool's pool_passwd, and that pool_hba.conf allows this host"
                                    .formatted(login.role().user())
                            : "";
            throw new ConsoleFailure(
                    "cannot connect through pgpool: " + e.getMessage() + repair, e);
        }
    }

    private static ReachedNode reached(Rows rows) {
        boolean recovering = rows.isTrue(0, "recovering");
        String timeline = rows.get(0, "timeline");
        Set<String> streaming = new HashSet<>();
        for (int row = 0; row < rows.size(); row++) {
            String standby = rows.get(row, "standby");
            if (standby != null) {
                streaming.add(standby);
            }
        }
        return new ReachedNode(
                recovering,
                timeline == null ? 0 : Integer.parseInt(timeline, 16),
                streaming,
                rows.isTrue(0, "identified"));
    }

    private void reportVersion(Session session) throws NodeException {
        if (versionReported) {
            return;
        }
        versionReported = true;
        String version = session.query("SHOW pool_version", STATEMENT_TIMEOUT).singleText();
        LOG.infof("connected to pgpool pool=%s version=%s", address, version);
        PgpoolVersion.advice(version)
                .ifPresent(advice -> LOG.warnf("%s pool=%s version=%s", advice, address, version));
    }
}

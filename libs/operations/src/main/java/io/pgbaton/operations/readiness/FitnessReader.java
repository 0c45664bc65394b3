package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.operations.adoption.Grants;
import io.pgbaton.operations.adoption.NodeFacts;
import io.pgbaton.operations.adoption.NodeFactsReader;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads {@link NodeFitness} from a node. Changes nothing and takes no lock. */
public final class FitnessReader {

    private static final String SERVER_QUERY =
            """
            select host(inet_server_addr()) as address,
                   pg_is_in_recovery() as standby,
              current_setting('full_page_writes') = 'on' and 'on' in (current_setting('wal_log_hints'),
                current_setting('data_checksums')) as rewindable\
            """;

    private static final String WEAK =
            """
            select concat_ws(' in ', 'role ' || r.rolname, 'database ' || d.datname) as who
              from pg_db_role_setting s left join pg_roles r on r.oid = s.setrole
              left join pg_database d on d.oid = s.setdatabase, unnest(s.setconfig) c
             where c ~* '^synchronous_commit=(off|false|no|0|local)$'
               and coalesce(r.rolname, '') not in %s
            union all
            select 'all roles' from pg_settings where name = 'synchronous_commit'
               and reset_val in ('off', 'local')
              and source not in ('user', 'database', 'database user', 'client')\
            """;

    /**
     * Reads the login permission, connection limit and password expiry of the given roles, and the
     * limits of the current database.
     */
    private static final String LOGINS =
            """
            select rolname as who, rolcanlogin as may, rolconnlimit as most,
                   extract(epoch from nullif(rolvaliduntil, 'infinity'))::bigint as until
              from pg_roles where rolname in %s
             union all
            select null, datallowconn, datconnlimit, null from pg_database
             where datname = current_database()\
            """;

    /**
     * Lists superuser sessions that use the advisory lock or the application name of control
     * sessions, and that the current role cannot terminate.
     */
    private static final String SUPERUSERS =
            """
            select pid from pg_stat_activity
             where backend_type = 'client backend' and pid <> pg_backend_pid()
               and usesysid in (select oid from pg_roles where rolsuper)
               and not (select rolsuper from pg_roles where rolname = current_user)
               and (application_name = '%s' or pid in (
                 select pid from pg_locks where locktype = 'advisory' and objid = %d
                    and database = (select oid from pg_database where datname = current_database())))\
            """
                    .formatted(ControlSession.APPLICATION_NAME, ControlSession.LOCK_KEY);

    private final Duration timeout;

    public FitnessReader(Duration timeout) {
        this.timeout = timeout;
    }

    /** Reads a node that pgbaton manages, connecting as the control role. */
    public NodeFitness read(NodeDialer dialer, ClusterSpec spec, ClusterSpec.Node node)
            throws NodeException {
        ClusterSpec.Credentials roles = spec.credentials();
        List<String> names =
                List.of(roles.control().user(), roles.monitor().user(), roles.replication().user());
        Login login = Login.readOnly(roles.control(), ControlSession.DATABASE);
        try (Session session = dialer.connect(node.address(), login, timeout)) {
            NodeFacts facts = new NodeFactsReader(dialer, timeout).read(session, spec, node);
            new ProfileReader(timeout).begin(session);
            NodeFitness.Logins logins =
                    new NodeFitness.Logins(
                            logins(session, names),
                            nonNullValues(session.query(SUPERUSERS, timeout), "pid"));
            return read(session, names, grants(session, roles, facts), logins);
        }
    }

    /**
     * Reads any server of version 14 or later, without needing pgbaton's roles or grants.
     *
     * @param session a session in an open transaction, whose role may read all settings and
     *     statistics
     * @param replication the role that standbys use for replication
     */
    public NodeFitness read(Session session, String replication) throws NodeException {
        List<String> names = List.of(replication);
        List<NodeFitness.Login> ofRole =
                logins(session, names).stream().filter(login -> login.role() != null).toList();
        return read(
                session,
                List.of("pg_monitor"),
                new NodeFitness.Grants(true, List.of(), List.of()),
                new NodeFitness.Logins(ofRole, List.of()));
    }

    /**
     * Runs the queries that managed and unmanaged servers have in common.
     *
     * @param silent roles that commit no application data, so that their {@code synchronous_commit}
     *     is ignored; at least one
     */
    private NodeFitness read(
            Session session,
            List<String> silent,
            NodeFitness.Grants grants,
            NodeFitness.Logins logins)
            throws NodeException {
        Rows about = session.query(SERVER_QUERY, timeout);
        ServerSettings settings = new SettingsReader(timeout).read(session);
        NodeProfile profile = new ProfileReader(timeout).read(session);
        HbaRules hba = profile.authentication().hba();
        if (hba != null) {
            settings = settings.withErrors(AuthenticationReader.hbaErrors(session, timeout));
        }
        InetAddress source = sourceAddress(about.get(0, "address"));
        return new NodeFitness(
                source,
                about.isTrue(0, "standby"),
                grants,
                about.isTrue(0, "rewindable"),
                settings,
                hba,
                about.isTrue(0, "standby")
                        ? List.of()
                        : nonNullValues(
                                session.query(WEAK.formatted(Sql.literals(silent)), timeout),
                                "who"),
                about.isTrue(0, "standby")
                        ? List.of()
                        : AsynchronousSubscription.read(session, timeout),
                logins,
                new WalRetentionReader(timeout).read(session),
                new HeadroomReader(timeout).read(session),
                session.certificateTerm(),
                profile.withAddress(source));
    }

    private NodeFitness.Grants grants(
            Session session, ClusterSpec.Credentials roles, NodeFacts facts) throws NodeException {
        List<String> needed = new ArrayList<>(facts.lacking());
        needed.retainAll(Grants.neededToChange(roles));
        List<String> useful = new ArrayList<>(facts.lacking());
        useful.removeAll(needed);
        for (Grants.Grant grant : Grants.recommended(roles)) {
            if (!session.query("select " + grant.check(), timeout).isTrue()) {
                useful.add(grant.statement());
            }
        }
        return new NodeFitness.Grants(facts.schemaReady(), needed, useful);
    }

    /**
     * Returns the address from which a server connects to others. A server on any loopback address
     * connects from the default loopback address.
     */
    private static InetAddress sourceAddress(@Nullable String own) {
        InetAddress address =
                own == null ? InetAddress.getLoopbackAddress() : InetAddress.ofLiteral(own);
        return address.isLoopbackAddress() ? InetAddress.getLoopbackAddress() : address;
    }

    private List<NodeFitness.Login> logins(Session session, List<String> roles)
            throws NodeException {
        Rows rows = session.query(LOGINS.formatted(Sql.literals(roles)), timeout);
        List<NodeFitness.Login> logins = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            String until = rows.get(row, "until");
            logins.add(
                    new NodeFitness.Login(
                            rows.get(row, "who"),
                            rows.isTrue(row, "may"),
                            rows.integer(row, "most"),
                            until == null ? null : Instant.ofEpochSecond(Long.parseLong(until))));
        }
        return logins;
    }

    /** Returns the non-null values of a column. */
    private static List<String> nonNullValues(Rows rows, String column) {
        List<String> all = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            String value = rows.get(row, column);
            if (value != null) {
                all.add(value);
            }
        }
        return all;
    }
}

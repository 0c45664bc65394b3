package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.node.StepGuard;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The sessions in the databases of one side's primary during a major upgrade. The operations on
 * them, such as {@link #replication}, use the functions of {@code grants.sql}, which the control
 * role may call.
 */
public final class SideDatabases implements AutoCloseable {

    /**
     * The sessions' application name. It marks them as pgbaton's, so that a switchover does not
     * terminate them as clients, but differs from that of the locked session.
     */
    private static final String APPLICATION_NAME = ControlSession.APPLICATION_NAME + "-side";

    private static final String DATABASES =
            "select datname, oid from pg_database where datallowconn and not datistemplate";

    /**
     * Tests whether a database takes part in the upgrade. One that was created later lacks the
     * functions, and is reported by the catalog comparison.
     */
    private static final String IN_UPGRADE_QUERY =
            "select to_regnamespace('pgbaton_upgrade') is not null";

    /**
     * Lets a session write on a fenced side, which is read-only by default and never completes a
     * commit that waits for standbys.
     */
    private static final String WRITES =
            "set default_transaction_read_only = off; set synchronous_commit = local;"
                    + " set client_min_messages = warning";

    private static final String TERMINATE_OTHER_SESSIONS =
            "select pg_terminate_backend(pid, 5000) from pg_stat_activity where application_name = "
                    + Sql.literal(APPLICATION_NAME)
                    + " and pid <> pg_backend_pid()";

    private static final Duration STEP_DURATION = Duration.ofMillis(100);

    private final Duration timeout;
    private final StepGuard guard;
    private final Map<String, Session> sessions = new TreeMap<>();
    private final Map<String, String> oids = new HashMap<>();
    private final SchemaChanges.Question oneOffQuery;

    private SideDatabases(SchemaChanges.Question oneOffQuery, Duration timeout, StepGuard guard) {
        this.oneOffQuery = oneOffQuery;
        this.timeout = timeout;
        this.guard = guard;
    }

    /**
     * Connects to each database of a node. First terminates the sessions of any superseded decider,
     * which cannot open new ones because the lease is checked after each connect.
     *
     * @param timeout the timeout for each statement
     * @param guard checks the lease
     */
    public static SideDatabases open(
            NodeDialer dialer, ClusterSpec spec, String node, Duration timeout, StepGuard guard)
            throws NodeException {
        SideDatabases side =
                new SideDatabases(
                        (database, sql) ->
                                SideSlots.ask(dialer, spec, node, database, sql, timeout),
                        timeout,
                        guard);
        boolean opened = false;
        try {
            Session first = side.connect(dialer, spec, node, ControlSession.DATABASE);
            first.query(TERMINATE_OTHER_SESSIONS, timeout);
            Rows databases = first.query(DATABASES, timeout);
            for (int row = 0; row < databases.size(); row++) {
                String database = databases.text(row, "datname");
                side.oids.put(database, databases.text(row, "oid"));
                if (database.equals(ControlSession.DATABASE)) {
                    continue;
                }
                Session session = side.connect(dialer, spec, node, database);
                if (!session.query(IN_UPGRADE_QUERY, timeout).isTrue()) {
                    side.sessions.remove(database);
                    session.close();
                }
            }
            opened = true;
            return side;
        } finally {
            if (!opened) {
                side.close();
            }
        }
    }

    private Session connect(NodeDialer dialer, ClusterSpec spec, String node, String database)
            throws NodeException {
        Login login = new Login(spec.credentials().control(), database, APPLICATION_NAME, false);
        Session session = dialer.connect(spec.nodeOrThrow(node).address(), login, timeout);
        sessions.put(database, session);
        guard.check(STEP_DURATION);
        session.query(WRITES, timeout);
        return session;
    }

    public SideReplication replication() {
        return new SideReplication(this);
    }

    public SideWriteGuard writeGuard() {
        return new SideWriteGuard(this);
    }

    public SideMarks marks() {
        return new SideMarks(this);
    }

    public SideComparison comparison() {
        return new SideComparison(this);
    }

    public SideMaintenance maintenance() {
        return new SideMaintenance(this);
    }

    /** Returns the server's {@code archive_command}. */
    public String archiveCommand() throws NodeException {
        return ask(ControlSession.DATABASE, "show archive_command").singleText();
    }

    /** Returns the names of the databases that take part in the upgrade. */
    Set<String> databases() {
        return sessions.keySet();
    }

    /** Returns a database's OID; null if the server has no such database. */
    @Nullable String oid(String database) {
        return oids.get(database);
    }

    /**
     * Runs a query in any database. Uses a short-lived connection if the database has no open
     * session, as with a template.
     */
    Rows queryAnyDatabase(String database, String sql) throws NodeException {
        return sessions.containsKey(database) ? ask(database, sql) : oneOffQuery.ask(database, sql);
    }

    Rows ask(String database, String sql) throws NodeException {
        return session(database).query(sql, timeout);
    }

    Session session(String database) throws NodeException {
        Session session = sessions.get(database);
        if (session == null) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    "database " + database + " exists on only one side");
        }
        return session;
    }

    @Override
    public void close() {
        sessions.values().forEach(Session::close);
    }
}

package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.node.StepGuard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Manages the publications and subscriptions in the databases of one side's primary during a major
 * upgrade. Uses the functions of {@code grants.sql}, which the control role may call.
 */
public final class SideDatabases implements AutoCloseable {

    /**
     * The name of the publication through which the new side replicates from the old one until the
     * switchover.
     */
    public static final String FORTH = "pgbaton_upgrade";

    /**
     * The name of the publication through which the old side replicates from the new one after the
     * switchover.
     */
    public static final String BACK = "pgbaton_back";

    /**
     * The slot that retains WAL for the base backup that becomes the new side, until the backup has
     * replayed it.
     */
    public static final String COPY_SLOT = "pgbaton_upgrade_copy";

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
    private static final String OURS = "select to_regnamespace('pgbaton_upgrade') is not null";

    /**
     * Lets a session write on a fenced side, which is read-only by default and never completes a
     * commit that waits for standbys.
     */
    private static final String WRITES =
            "set default_transaction_read_only = off; set synchronous_commit = local;"
                    + " set client_min_messages = warning";

    private static final String ALONE =
            "select pg_terminate_backend(pid, 5000) from pg_stat_activity where application_name = "
                    + Sql.literal(APPLICATION_NAME)
                    + " and pid <> pg_backend_pid()";

    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration DROP = Duration.ofSeconds(10);

    /**
     * The timeout for long maintenance statements. Rebuilding an index of a large table takes
     * hours.
     */
    private static final Duration LONG = Duration.ofDays(1);

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Duration timeout;
    private final StepGuard guard;
    private final Map<String, Session> sessions = new TreeMap<>();
    private final Map<String, String> oids = new HashMap<>();
    private final SchemaChanges.Question briefly;

    private SideDatabases(SchemaChanges.Question briefly, Duration timeout, StepGuard guard) {
        this.briefly = briefly;
        this.timeout = timeout;
        this.guard = guard;
    }

    /**
     * Returns the name under which the inactive side publishes. The publication enables the switch
     * back once that side is active, and until then reveals other writers on it.
     */
    public static String wayBack(MajorUpgrade order) {
        return order.moved() ? FORTH : BACK;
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
            first.query(ALONE, timeout);
            Rows databases = first.query(DATABASES, timeout);
            for (List<String> row : databases.values()) {
                String database = String.valueOf(row.getFirst());
                side.oids.put(database, String.valueOf(row.getLast()));
                if (database.equals(ControlSession.DATABASE)) {
                    continue;
                }
                Session session = side.connect(dialer, spec, node, database);
                if (!session.query(OURS, timeout).isTrue()) {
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
        guard.check(LOOK);
        session.query(WRITES, timeout);
        return session;
    }

    /**
     * Publishes all tables, and creates a logical slot in each database to retain their changes
     * from now on.
     *
     * @return the LSN from which the changes of all databases are retained
     */
    public Lsn publish(String name) throws NodeException {
        withdraw(name);
        Lsn last = Lsn.ZERO;
        for (String database : sessions.keySet()) {
            ask(database, call("publish", name));
            Rows slot =
                    ask(
                            database,
                            "select lsn from pg_create_logical_replication_slot("
                                    + Sql.literal(slot(name, database))
                                    + ", 'pgoutput')");
            last = last.max(Lsn.parse(String.valueOf(slot.single())));
        }
        return last;
    }

    /** Drops the named publication and its logical slot in each database. */
    public void withdraw(String name) throws NodeException {
        for (String database : sessions.keySet()) {
            drop(database, slot(name, database));
            ask(database, call("unpublish", name));
        }
    }

    /** Drops the slot that retains WAL for the base backup. */
    public void dropCopySlot() throws NodeException {
        drop(ControlSession.DATABASE, COPY_SLOT);
    }

    /**
     * Drops a slot. Terminates any process that still uses it, and retries until the slot is
     * released.
     */
    private void drop(String database, String slot) throws NodeException {
        String is = " from pg_replication_slots where slot_name = " + Sql.literal(slot);
        long until = System.nanoTime() + DROP.toNanos();
        while (ask(database, "select exists (select" + is + ")").isTrue()) {
            ask(database, "select pg_drop_replication_slot(slot_name)" + is + " and not active");
            ask(database, "select pg_terminate_backend(active_pid)" + is + " and active");
            if (System.nanoTime() - until > 0) {
                throw new NodeException(
                        NodeException.Kind.SQL,
                        null,
                        "replication slot " + slot + " is still in use and could not be dropped");
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    /** Subscribes each database to the other side's primary, starting at the given LSN. */
    public void subscribe(String name, ClusterSpec other, String publisher, Lsn since)
            throws NodeException {
        for (String database : sessions.keySet()) {
            String connection =
                    Conninfo.login(other, publisher) + " dbname=" + Sql.conninfoValue(database);
            ask(
                    database,
                    "select pgbaton_upgrade.subscribe(%s, %s, %s, %s)"
                            .formatted(
                                    Sql.literal(name),
                                    Sql.literal(connection),
                                    Sql.literal(slot(name, database)),
                                    Sql.literal(since.toString())));
        }
    }

    /**
     * Throws if the server has too few workers, slots or WAL senders to subscribe now and to be
     * active later. Otherwise replication would restart endlessly, or the switch would fail while
     * clients wait.
     */
    public void requireRoom() throws NodeException {
        List<String> lacks = new ArrayList<>();
        for (Obstacle few :
                List.of(Obstacle.FEW_WORKERS, Obstacle.FEW_SLOTS, Obstacle.FEW_SENDERS)) {
            lacks.addAll(SchemaChanges.column(ask(ControlSession.DATABASE, few.query())));
        }
        if (!lacks.isEmpty()) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    String.join(", ", lacks)
                            + "; raise these settings in postgresql.conf on the new version's servers, and restart them");
        }
    }

    /** Drops the named subscription in each database. */
    public void unsubscribe(String name) throws NodeException {
        for (String database : sessions.keySet()) {
            ask(database, call("unsubscribe", name));
        }
    }

    /**
     * Records the baseline of the catalogs, against which later changes on both sides are compared.
     */
    public void remember() throws NodeException {
        for (String database : sessions.keySet()) {
            ask(database, "select pgbaton_upgrade.remember()");
        }
        Templates.remember(this::askAny);
    }

    /**
     * Discards the results of the row comparison, because the other side has only just begun to
     * replicate from this one.
     */
    public void compareAnew() throws NodeException {
        for (String database : sessions.keySet()) {
            ask(database, "select pgbaton_upgrade.anew()");
        }
    }

    /**
     * Returns the differences that prevent the other side from replacing this one, without
     * comparing any further rows.
     *
     * @param databases the databases to compare; cluster-wide objects are compared in {@code
     *     postgres}
     */
    public List<Difference> against(SideDatabases follower, Set<String> databases)
            throws NodeException {
        Set<String> both = new TreeSet<>(databases);
        both.retainAll(sessions.keySet());
        both.retainAll(follower.sessions.keySet());
        return SchemaChanges.between(both, this::askAny, follower::askAny);
    }

    /**
     * Sets this side up as the inactive one: prevents or records other sessions' writes, and lets
     * all changes from the active side be applied.
     *
     * @param name the publication through which other sessions' writes are detected
     */
    public void follow(String name) throws NodeException {
        ask(ControlSession.DATABASE, "select pgbaton_upgrade.release()");
        if (!holds(name)) {
            publish(name);
        }
        each("follow", name);
    }

    /**
     * Returns the LSN from which the named publication's slots retain changes in every database.
     */
    public Lsn held(String name) throws NodeException {
        return Lsn.parse(String.valueOf(ask(ControlSession.DATABASE, slots(name, "max")).single()));
    }

    private boolean holds(String name) throws NodeException {
        return String.valueOf(sessions.size())
                .equals(ask(ControlSession.DATABASE, slots(name, "count")).single());
    }

    private String slots(String name, String told) {
        return sessions.keySet().stream()
                .map(database -> Sql.literal(slot(name, database)))
                .collect(
                        Collectors.joining(
                                ", ",
                                "select %s(confirmed_flush_lsn) from pg_replication_slots where slot_name in ("
                                        .formatted(told),
                                ")"));
    }

    /**
     * Undoes {@link #follow}, because this side is about to become active.
     *
     * @param name the name of this side's publication
     * @throws NodeException if a statement fails, or another session has written to this side in
     *     the meantime
     */
    public void lead(String name) throws NodeException {
        each("lead", name);
    }

    private void each(String function, String name) throws NodeException {
        for (String database : sessions.keySet()) {
            ask(
                    database,
                    "select pgbaton_upgrade.%s(%s, %s)"
                            .formatted(
                                    function,
                                    Sql.literal(slot(name, database)),
                                    Sql.literal(name)));
        }
    }

    /**
     * Returns a fingerprint for each database that changes whenever either side's catalogs change.
     */
    public Map<String, String> catalogs(SideDatabases follower) throws NodeException {
        Map<String, String> catalogs = new TreeMap<>();
        for (SideDatabases side : List.of(this, follower)) {
            for (String database : side.sessions.keySet()) {
                Rows now = side.ask(database, "select pgbaton_upgrade.catalog()");
                catalogs.merge(database, now.single() + ";", String::concat);
            }
        }
        return catalogs;
    }

    /** Returns the server's {@code archive_command}. */
    public String archiveCommand() throws NodeException {
        return String.valueOf(ask(ControlSession.DATABASE, "show archive_command").single());
    }

    /**
     * Commits a mark in each database. Logical replication delivers it after all earlier commits in
     * that database.
     */
    public void mark(long mark) throws NodeException {
        for (String database : sessions.keySet()) {
            ask(
                    database,
                    "begin read write; set local synchronous_commit = local;"
                            + " insert into pgbaton_upgrade.marker values (1, "
                            + mark
                            + ") on conflict (id) do update set at = excluded.at; commit");
        }
    }

    /** Waits for a mark, and returns whether it arrived in every database within the timeout. */
    boolean has(long mark, Duration within) throws NodeException {
        long until = System.nanoTime() + within.toNanos();
        while (!without(mark).isEmpty()) {
            if (System.nanoTime() - until > 0) {
                return false;
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return true;
    }

    /** Returns the databases in which a mark has not arrived yet. */
    public List<String> without(long mark) throws NodeException {
        List<String> without = new ArrayList<>();
        for (String database : sessions.keySet()) {
            if (!ask(
                            database,
                            "select exists (select from pgbaton_upgrade.marker where at = "
                                    + mark
                                    + ")")
                    .isTrue()) {
                without.add(database);
            }
        }
        return without;
    }

    /** Sets all sequences to the values that they have on the other side. */
    public void takeSequences(SideDatabases from) throws NodeException {
        for (String database : sessions.keySet()) {
            Rows found =
                    from.ask(
                            database,
                            "select names::text, positions::text, used::text from pgbaton_upgrade.numbers()");
            ask(
                    database,
                    "select pgbaton_upgrade.set_sequences(%s, %s, %s)"
                            .formatted(
                                    Sql.literal(String.valueOf(found.get(0, "names"))),
                                    Sql.literal(String.valueOf(found.get(0, "positions"))),
                                    Sql.literal(String.valueOf(found.get(0, "used")))));
        }
    }

    /**
     * Rebuilds the indexes that were sorted by a different version of ICU or the C library. They
     * were copied from the other side, and would miss rows here.
     */
    public void sortLike(SideDatabases from) throws NodeException {
        for (String database : sessions.keySet()) {
            Rows there = from.ask(database, "select versions from pgbaton_upgrade.collations()");
            String indexes =
                    "select name from pgbaton_upgrade.indexes_sorted_otherwise("
                            + Sql.literal(String.valueOf(there.single()))
                            + ")";
            for (List<String> index : ask(database, indexes).values()) {
                session(database)
                        .query(
                                "select pgbaton_upgrade.reindex("
                                        + Sql.literal(String.valueOf(index.getFirst()))
                                        + ")",
                                LONG);
            }
        }
    }

    /**
     * Analyzes the tables that lack planner statistics, because clients' queries would be slow
     * otherwise.
     */
    public void analyze() throws NodeException {
        for (String database : sessions.keySet()) {
            session(database).query("select pgbaton_upgrade.analyze_rest()", LONG);
        }
    }

    /** Truncates pgbaton's own marker and heartbeat tables, whose rows came with the copy. */
    public void forget() throws NodeException {
        ask(ControlSession.DATABASE, "truncate pgbaton.epoch, pgbaton.heartbeat");
    }

    /**
     * Drops all slots, subscriptions, publications and schemas of the upgrade, even if some are
     * already gone.
     */
    public void clear() throws NodeException {
        for (String database : sessions.keySet()) {
            for (String name : List.of(FORTH, BACK)) {
                drop(database, slot(name, database));
            }
            if (ask(database, "select to_regnamespace('pgbaton_upgrade') is not null").isTrue()) {
                for (String name : List.of(FORTH, BACK)) {
                    ask(database, call("unsubscribe", name));
                    ask(database, call("unpublish", name));
                }
                ask(database, "drop schema pgbaton_upgrade cascade");
            }
        }
        dropCopySlot();
        Templates.clear(this::askAny);
    }

    private static String call(String function, String name) {
        return "select pgbaton_upgrade." + function + "(" + Sql.literal(name) + ")";
    }

    private String slot(String name, String database) {
        return name + "_" + oids.get(database);
    }

    /** Returns the names of the databases that take part in the upgrade. */
    Set<String> databases() {
        return sessions.keySet();
    }

    /** Returns whether both sides sort a database's text in the same order. */
    boolean sortsLike(SideDatabases other, String database) throws NodeException {
        String collations = "select (versions - 'letters')::text from pgbaton_upgrade.collations()";
        return Objects.equals(
                ask(database, collations).single(), other.ask(database, collations).single());
    }

    /**
     * Runs a query in any database. Uses a short-lived connection if the database has no open
     * session, as with a template.
     */
    private Rows askAny(String database, String sql) throws NodeException {
        return sessions.containsKey(database) ? ask(database, sql) : briefly.ask(database, sql);
    }

    Rows ask(String database, String sql) throws NodeException {
        return session(database).query(sql, timeout);
    }

    private Session session(String database) throws NodeException {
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

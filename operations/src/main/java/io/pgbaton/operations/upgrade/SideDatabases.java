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
 * The databases of one side's primary: what is published there, and what they subscribe to. All of
 * it by the functions of {@code grants.sql}, which the control role may call.
 */
public final class SideDatabases implements AutoCloseable {

    /** What the new side reads from the old one until they change places. */
    public static final String FORTH = "pgbaton_upgrade";

    /** What the side that served reads from the one that serves. */
    public static final String BACK = "pgbaton_back";

    /** Holds the log for the copy that becomes the new side, until that has replayed it. */
    public static final String COPY_SLOT = "pgbaton_upgrade_copy";

    /** No client's, so that a standstill leaves it alone; and not the one that holds the lock. */
    private static final String APPLICATION_NAME = ControlSession.APPLICATION_NAME + "-side";

    private static final String DATABASES =
            "select datname, oid from pg_database where datallowconn and not datistemplate";

    /** One that was created since is told by the catalogs, and has nothing to be asked. */
    private static final String OURS = "select to_regnamespace('pgbaton_upgrade') is not null";

    /** A fenced side takes no client's writes, and lets no commit end that waits for standbys. */
    private static final String WRITES =
            "set default_transaction_read_only = off; set synchronous_commit = local;"
                    + " set client_min_messages = warning";

    private static final String ALONE =
            "select pg_terminate_backend(pid, 5000) from pg_stat_activity where application_name = "
                    + Sql.literal(APPLICATION_NAME)
                    + " and pid <> pg_backend_pid()";

    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration DROP = Duration.ofSeconds(10);

    /** An index of a large table takes hours. */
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
     * Under which name the side that does not serve publishes: for the way back once it serves, and
     * to see who else writes there until then.
     */
    public static String wayBack(MajorUpgrade order) {
        return order.moved() ? FORTH : BACK;
    }

    /**
     * Connects to each. Sessions of a decider that was outlived are ended first; it opens no
     * others, since the lease is checked once one stands.
     *
     * @param timeout of each statement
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
     * Publishes all tables, and holds what changes from now on.
     *
     * @return from where on all of it is held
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

    /** Publishes nothing under this name any more, and holds nothing for it. */
    public void withdraw(String name) throws NodeException {
        for (String database : sessions.keySet()) {
            drop(database, slot(name, database));
            ask(database, call("unpublish", name));
        }
    }

    /** Holds nothing for the copy any more. */
    public void dropCopySlot() throws NodeException {
        drop(ControlSession.DATABASE, COPY_SLOT);
    }

    /** Whoever reads from it still is ended, and takes a moment to let it go. */
    private void drop(String database, String slot) throws NodeException {
        String is = " from pg_replication_slots where slot_name = " + Sql.literal(slot);
        long until = System.nanoTime() + DROP.toNanos();
        while (ask(database, "select exists (select" + is + ")").isTrue()) {
            ask(database, "select pg_drop_replication_slot(slot_name)" + is + " and not active");
            ask(database, "select pg_terminate_backend(active_pid)" + is + " and active");
            if (System.nanoTime() - until > 0) {
                throw new NodeException(
                        NodeException.Kind.SQL, null, "slot " + slot + " is in use, and stays");
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    /** Follows another side's primary from there on. */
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
     * Says what its configuration lacks to follow, and to serve later: the server would only begin
     * again and again, or fail when clients wait.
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
                            + "; raise that in postgresql.conf of the new version's servers, and restart them");
        }
    }

    /** Follows nobody under this name any more. */
    public void unsubscribe(String name) throws NodeException {
        for (String database : sessions.keySet()) {
            ask(database, call("unsubscribe", name));
        }
    }

    /** Remembers how everything is that has to be the same on both sides. */
    public void remember() throws NodeException {
        for (String database : sessions.keySet()) {
            ask(database, "select pgbaton_upgrade.remember()");
        }
        Templates.remember(this::askAny);
    }

    /** Nothing is known yet of the rows of a side that has begun to follow this one. */
    public void compareAnew() throws NodeException {
        for (String database : sessions.keySet()) {
            ask(database, "select pgbaton_upgrade.anew()");
        }
    }

    /**
     * Why another side should not take the place of this one, as far as rows do not tell.
     *
     * @param databases to look at; what all of them share counts to {@code postgres}
     */
    public List<Difference> against(SideDatabases follower, Set<String> databases)
            throws NodeException {
        Set<String> both = new TreeSet<>(databases);
        both.retainAll(sessions.keySet());
        both.retainAll(follower.sessions.keySet());
        return SchemaChanges.between(both, this::askAny, follower::askAny);
    }

    /**
     * Keeps others from writing here, or notes it, and has all changes of the side that serves
     * applied.
     *
     * @param name that it publishes under, for that
     */
    public void follow(String name) throws NodeException {
        ask(ControlSession.DATABASE, "select pgbaton_upgrade.release()");
        if (!holds(name)) {
            publish(name);
        }
        each("follow", name);
    }

    /** From where on its changes are held for others, in each database. */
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
     * Takes that back: it is to serve now.
     *
     * @param name that it publishes under
     * @throws NodeException also where somebody has written here since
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

    /** For each database, a text that is another one after any change of either side's catalogs. */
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

    /** How its log is archived. */
    public String archiveCommand() throws NodeException {
        return String.valueOf(ask(ControlSession.DATABASE, "show archive_command").single());
    }

    /** Writes a mark into each database, after all that was committed there. */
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

    /** Whether a mark comes to each of them in time. */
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

    /** The databases that a mark has not come to yet. */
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

    /** Has the sequences stand where those of the other side do. */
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
     * Builds indexes anew whose order is that of another version of ICU or the C library: they came
     * with the copy, and would miss rows.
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

    /** Has the planner know all tables: clients would find it slow otherwise. */
    public void analyze() throws NodeException {
        for (String database : sessions.keySet()) {
            session(database).query("select pgbaton_upgrade.analyze_rest()", LONG);
        }
    }

    /** Empties what is pgbaton's own, and came with the copy. */
    public void forget() throws NodeException {
        ask(ControlSession.DATABASE, "truncate pgbaton.epoch, pgbaton.heartbeat");
    }

    /** Leaves nothing of the upgrade, also where some of it is gone already. */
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

    /** Their names. */
    Set<String> databases() {
        return sessions.keySet();
    }

    /** Whether text has the same order on both sides. */
    boolean sortsLike(SideDatabases other, String database) throws NodeException {
        String collations = "select (versions - 'letters')::text from pgbaton_upgrade.collations()";
        return Objects.equals(
                ask(database, collations).single(), other.ask(database, collations).single());
    }

    /** Also one that nobody is to stay connected to. */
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
                    NodeException.Kind.SQL, null, "database " + database + " is on one side only");
        }
        return session;
    }

    @Override
    public void close() {
        sessions.values().forEach(Session::close);
    }
}

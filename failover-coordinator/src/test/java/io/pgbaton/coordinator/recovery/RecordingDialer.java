package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A dialer that records each statement of a decider, together with the state of etcd, just before
 * the node receives it. It can also respond instead of the node.
 */
public final class RecordingDialer implements NodeDialer {

    private final NodeDialer nodes;
    private final MemoryStore store;
    private final List<Statement> seen = new CopyOnWriteArrayList<>();
    private final List<Answer> answers = new CopyOnWriteArrayList<>();
    private final AtomicInteger sessions = new AtomicInteger();

    public RecordingDialer(NodeDialer nodes, MemoryStore store) {
        this.nodes = nodes;
        this.store = store;
    }

    /**
     * A recorded statement. A connection attempt is recorded as {@link #CONNECT}, and a ping as
     * {@link #PING}.
     *
     * @param session the number of its connection, counted across all nodes
     * @param journal the journal in etcd when it was sent
     * @param topology the topology in etcd when it was sent
     */
    public record Statement(
            String node,
            int session,
            Login login,
            String sql,
            @Nullable Journal journal,
            Topology topology) {

        static final String CONNECT = "connect";
        static final String PING = "ping";

        public boolean is(String node, String part) {
            return this.node.equals(node) && sql.contains(part);
        }

        /**
         * Returns whether the statement changes anything on its node, not counting the termination
         * of other control sessions.
         */
        public boolean changes() {
            return sql.startsWith("alter system")
                    || sql.startsWith("insert")
                    || sql.startsWith("update")
                    || sql.contains("pg_promote")
                    || sql.contains("pg_reload_conf")
                    || sql.contains("pg_wal_replay_pause()")
                    || sql.contains("pg_wal_replay_resume()")
                    || sql.contains("_replication_slot(")
                    || sql.contains("terminate_clients");
        }

        RecoveryPhase phase() {
            if (journal == null) {
                throw new AssertionError("no journal yet, and sent to " + node + ": " + sql);
            }
            return journal.phase();
        }
    }

    /** Responds to a statement instead of the node, or returns null to pass it on. */
    @FunctionalInterface
    interface Answer {
        @Nullable Rows to(Statement statement) throws NodeException;
    }

    /** Adds a responder for all later statements. */
    void instead(Answer answer) {
        answers.add(answer);
    }

    /** Responds with a single value to this node's statements that contain the given text. */
    void answer(String node, String part, String value) {
        instead(s -> s.is(node, part) ? new Rows(List.of("value"), List.of(List.of(value))) : null);
    }

    /** Makes all later connections to the node fail as refused. */
    public void refuse(String node) {
        fail(node, Statement.CONNECT, NodeException.Kind.REFUSED);
    }

    /**
     * Simulates a postmaster that neither accepts new connections nor reloads its configuration.
     */
    void stallPostmaster(String node) {
        fail(node, Statement.PING, NodeException.Kind.SILENT);
    }

    private void fail(String node, String what, NodeException.Kind how) {
        instead(s -> {
            if (s.is(node, what)) {
                throw new NodeException(how, null, what + ": " + how);
            }
            return null;
        });
    }

    public List<Statement> seen() {
        return seen;
    }

    /**
     * Returns the statements that were sent to a node, in order and without connection attempts.
     */
    List<String> sentTo(String node) {
        return seen.stream()
                .filter(s -> s.node().equals(node) && !s.sql().equals(Statement.CONNECT))
                .map(Statement::sql)
                .toList();
    }

    private @Nullable Rows intercept(String node, int session, Login login, String sql)
            throws NodeException {
        Topology topology = store.value(Key.topology("orders"));
        if (topology == null) {
            throw new AssertionError("no topology");
        }
        Journal journal = store.value(Key.recovery("orders"));
        Statement statement = new Statement(node, session, login, sql, journal, topology);
        seen.add(statement);
        for (Answer answer : answers) {
            Rows rows = answer.to(statement);
            if (rows != null) {
                return rows;
            }
        }
        return null;
    }

    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        int number = sessions.incrementAndGet();
        intercept(address.node(), number, login, Statement.CONNECT);
        return new RecordedSession(
                nodes.connect(address, login, timeout), address.node(), number, login);
    }

    @Override
    public void ping(NodeAddress address, Login login, Duration timeout) throws NodeException {
        intercept(address.node(), 0, login, Statement.PING);
        nodes.ping(address, login, timeout);
    }

    private final class RecordedSession extends RelayedSession {
        private final String node;
        private final int number;
        private final Login login;

        RecordedSession(Session session, String node, int number, Login login) {
            super(session);
            this.node = node;
            this.number = number;
            this.login = login;
        }

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            Rows own = intercept(node, number, login, sql);
            return own != null ? own : session.query(sql, timeout);
        }
    }
}

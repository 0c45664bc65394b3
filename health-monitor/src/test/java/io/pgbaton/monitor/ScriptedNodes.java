package io.pgbaton.monitor;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** A dialer for fake nodes whose behavior a test controls. By default, all nodes respond. */
final class ScriptedNodes implements NodeDialer {

    enum Behaviour {
        ANSWERS,
        REFUSES,
        /** The monitor has no password for the node. */
        NO_PASSWORD,
        /** The first connection attempt times out immediately, and the following ones hang. */
        TIMES_OUT_THEN_HANGS,
        /** Connection attempts hang until the test ends or the thread is interrupted. */
        HANGS
    }

    private final Map<String, Behaviour> behaviours = new ConcurrentHashMap<>();
    private final Map<String, List<FakeSession>> sessions = new ConcurrentHashMap<>();
    private final CountDownLatch never = new CountDownLatch(1);
    final Set<String> standbys = ConcurrentHashMap.newKeySet();
    final List<String> dialled = Collections.synchronizedList(new ArrayList<>());

    void behave(String node, Behaviour behaviour) {
        behaviours.put(node, behaviour);
    }

    /** Simulates a killed server: breaks the node's open connections and refuses new ones. */
    void kill(String node) {
        behave(node, Behaviour.REFUSES);
        breakOff(node);
    }

    /** Breaks the node's open connections. */
    void breakOff(String node) {
        sessions.getOrDefault(node, List.of()).forEach(FakeSession::abort);
    }

    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        String node = address.node();
        dialled.add(node);
        return switch (behaviours.getOrDefault(node, Behaviour.ANSWERS)) {
            case ANSWERS -> {
                FakeSession session = new Answering(standbys.contains(node));
                sessions.computeIfAbsent(node, n -> Collections.synchronizedList(new ArrayList<>()))
                        .add(session);
                yield session;
            }
            case REFUSES -> throw new NodeException(Kind.REFUSED, null, node + " refused");
            case NO_PASSWORD -> throw new NodeException(Kind.NOT_DIALLED, null, "no password");
            case TIMES_OUT_THEN_HANGS -> {
                behave(node, Behaviour.HANGS);
                throw new NodeException(Kind.SILENT, null, node + " did not answer");
            }
            case HANGS -> {
                try {
                    never.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                throw new NodeException(Kind.SILENT, null, node + " did not answer");
            }
        };
    }

    /** Returns a result row for the probe query. */
    static Rows answer(boolean standby) {
        Map<String, @Nullable String> row = new LinkedHashMap<>();
        row.put("recovering", standby ? "t" : "f");
        row.put("write_lsn", standby ? null : "0/3000060");
        row.put("receive_lsn", standby ? "0/3000060" : null);
        row.put("replay_lsn", standby ? "0/3000060" : null);
        row.put("wal_file", standby ? null : "00000002000000000000000A");
        row.put("control_timeline", standby ? "2" : null);
        row.put("replay_paused", "f");
        row.put("read_only", "off");
        row.put("names", "ANY 1 (\"pg2\", \"pg3\")");
        row.put("version", "170011");
        row.put("receiver", null);
        row.put("senders", null);
        row.put("system_identifier", "7000000000000000001");
        row.put("pending", null);
        row.put("can_promised", "f");
        row.put("can_heartbeats", "f");
        row.put("loaded", "2026-01-01 00:00:00+00");
        row.put("delayed", "f");
        row.put("limit_too_low", "f");
        List<@Nullable String> values = new ArrayList<>(row.values());
        return new Rows(List.copyOf(row.keySet()), List.of(values));
    }

    private static final class Answering extends FakeSession {
        private final boolean standby;

        Answering(boolean standby) {
            this.standby = standby;
        }

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            if (!isOpen()) {
                throw new NodeException(Kind.BROKEN, null, "the session is over");
            }
            return answer(standby);
        }
    }
}

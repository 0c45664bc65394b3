package io.pgbaton.connect.node;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A scripted node for opening control sessions, with a log of the statements that it received. */
final class ControlSessionFixture {

    static final Promise MINE = new Promise(new Epoch(5), 42);
    static final NodeAddress PG2 = new NodeAddress("pg2", "10.0.0.2", 5432);

    final List<String> log = new ArrayList<>();

    /**
     * The results of successive attempts to take the lock. Once the queue is empty, the result is
     * "t".
     */
    final Deque<String> lock = new ArrayDeque<>();

    Rows promised = ScriptedSession.rows();

    /** Whether another decider raises the node's promise after it is first read. */
    boolean raisedLater;

    /** The result of {@code pg_reload_conf()}. */
    String reloaded = "t";

    final ScriptedSession session = new ScriptedSession(log, this::answer);
    final StepGuard guard = step -> log.add("check " + step.toMillis());

    private final NodeDialer dialer =
            (address, login, timeout) -> {
                log.add("dial");
                return session;
            };

    private Rows answer(String sql) {
        if (sql.contains("pg_try_advisory_lock")) {
            return ScriptedSession.rows(lock.isEmpty() ? "t" : lock.remove());
        }
        if (sql.contains("'pgbaton.promised'")) {
            Rows now = promised;
            promised = raisedLater ? ScriptedSession.rows("6_1") : promised;
            return now;
        }
        return sql.contains("pg_reload_conf")
                ? ScriptedSession.rows(reloaded)
                : ScriptedSession.rows();
    }

    ControlSession open() throws NodeException {
        return open(Duration.ofMillis(800));
    }

    ControlSession open(Duration step) throws NodeException {
        return open(step, guard);
    }

    Optional<ControlSession> openIfFree() throws NodeException {
        return ControlSession.openIfFree(
                dialer,
                PG2,
                ControlSession.login(new Role("pgbaton", Path.of("/secret"))),
                MINE,
                guard,
                Duration.ofMillis(800));
    }

    ControlSession open(Duration step, StepGuard stepGuard) throws NodeException {
        return ControlSession.open(
                dialer,
                PG2,
                ControlSession.login(new Role("pgbaton", Path.of("/secret"))),
                MINE,
                stepGuard,
                step);
    }

    /** Returns a guard that reports a lost lease after the given number of successful checks. */
    static StepGuard failingAfter(int checks) {
        int[] left = {checks};
        return step -> {
            if (left[0]-- <= 0) {
                throw new StepGuard.LeadershipLost("too short for a step");
            }
        };
    }

    /** Returns the log, with long statements abbreviated to one word. */
    List<String> receivedStatements() {
        return log.stream()
                .map(sql ->
                        sql.contains("pg_try_advisory_lock")
                                ? "lock"
                                : sql.contains("'pgbaton.promised'") ? "promise" : sql)
                .toList();
    }

    /** Returns the log without the lease checks, with long statements abbreviated to one word. */
    List<String> steps() {
        return receivedStatements().stream().filter(s -> !s.startsWith("check")).toList();
    }
}

package io.pgbaton.monitor;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.monitor.domain.HeartbeatRun;
import io.pgbaton.monitor.domain.LoginRun;
import io.pgbaton.monitor.domain.WatchPlan.NodeTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A real {@link NodeWatch} of a simulated primary, in virtual time. All times are in milliseconds.
 */
final class SimulatedVantage implements NodeWatch.Neighbours {

    static final List<String> NAMES = List.of("a", "b", "c");
    static final long TIMEOUT = 400;
    static final long FOREVER = 1_000_000;

    final VirtualTime time;
    final List<NodeObserved> seen = new ArrayList<>();

    /** The time that the primary takes to answer, from {@link #slowFrom} on. It is 1 ms before. */
    long latency = 1;

    long slowFrom;

    /** The time from which the primary's port refuses connections. */
    long refusesFrom = FOREVER;

    /** The time from which each login is rejected, as by a server without a free connection. */
    long rejectsFrom = FOREVER;

    /** The period in which the primary is frozen. It answers the waiting statements afterwards. */
    long frozenFrom = FOREVER;

    long frozenUntil = FOREVER;

    /** The time from which the primary reports that it is a standby. */
    long demotedAt = FOREVER;

    /** The latest heartbeats on the primary. */
    @Nullable HeartbeatRun heartbeat;

    final Observations observations = new Observations();

    int logins;
    long standbysProbedAt;

    private final long silence;
    private final NodeWatch watch;
    private long lostFrom = FOREVER;
    private long lostUntil = FOREVER;

    SimulatedVantage(String name, long silence) {
        this.silence = silence;
        // The monotonic clocks of different hosts have unrelated origins.
        this.time = new VirtualTime(77L * NAMES.indexOf(name));
        WatchContext context =
                new WatchContext(
                        new WatchSettings(
                                name, "1", Duration.ofMillis(250), Duration.ofMillis(TIMEOUT)),
                        (address, login, timeout) -> connect(timeout),
                        time,
                        time,
                        observations,
                        event -> seen.add((NodeObserved) event),
                        new MonitorMetrics(new SimpleMeterRegistry()));
        NodeTarget target =
                new NodeTarget(
                        new NodeAddress("pg1", "127.0.0.1", 5432),
                        new Role("monitor", Path.of("monitor")),
                        Duration.ofMillis(50),
                        Duration.ofMillis(silence),
                        NAMES);
        this.watch = new NodeWatch("orders", target, context, this);
    }

    /** Drops the packets that are sent in this period. They are never retransmitted. */
    SimulatedVantage losing(long from, long until) {
        lostFrom = from;
        lostUntil = until;
        return this;
    }

    /**
     * Runs the watch for 30 s, and returns the time at which it first reported missed probes for
     * the whole {@code silence} period.
     */
    OptionalLong reportedAt() {
        while (time.millis() < 30_000) {
            long due = watch.run();
            Long missing = seen.isEmpty() ? null : seen.getLast().missingMillis();
            if (missing != null && missing >= silence) {
                return OptionalLong.of(time.millis());
            }
            time.runUntil(due, () -> false);
        }
        return OptionalLong.empty();
    }

    /** Makes the cluster idle, as after its decider's poll, and runs the watch until it pings. */
    SimulatedVantage idleAfter(long millis) {
        observations.demand().setDecider("orders", "coordinator");
        observations.demand().recordPoll("coordinator", Set.of(), false, 0);
        runUntil(millis);
        return this;
    }

    /** Returns the observation that a request would get now. */
    NodeObserved latest() {
        return observations.newest("a", time.now(), false, null).nodes().getFirst();
    }

    /** Runs the watch until the given time. */
    void runUntil(long end) {
        while (time.millis() < end) {
            time.runUntil(watch.run(), () -> false);
        }
    }

    private Session connect(Duration timeout) throws NodeException {
        logins++;
        if (time.millis() >= rejectsFrom) {
            throw new NodeException(Kind.REJECTED, "53300", "too many clients");
        }
        exchange(timeout, Kind.REFUSED);
        return new FakeSession() {
            @Override
            public Rows query(String sql, Duration queryTimeout) throws NodeException {
                exchange(queryTimeout, Kind.BROKEN);
                return ScriptedNodes.answer(time.millis() >= demotedAt);
            }
        };
    }

    private void exchange(Duration timeout, Kind ifDown) throws NodeException {
        long sent = time.millis();
        if (sent >= refusesFrom) {
            throw new NodeException(ifDown, null, "not running");
        }
        long needed = sent >= slowFrom ? latency : 1;
        if (sent >= frozenFrom && sent < frozenUntil) {
            needed += frozenUntil - sent;
        }
        if ((sent >= lostFrom && sent < lostUntil) || needed > timeout.toMillis()) {
            time.sleepUntil(sent + timeout.toMillis());
            throw new NodeException(Kind.SILENT, null, "no answer");
        }
        time.sleepUntil(sent + needed);
    }

    @Override
    public boolean isPrimary(String node) {
        return true;
    }

    @Override
    public void wakeAllBut(String node) {
        standbysProbedAt = time.millis();
    }

    @Override
    public @Nullable HeartbeatRun heartbeat(String node) {
        return heartbeat;
    }

    @Override
    public @Nullable LoginRun logins(String node) {
        return null;
    }
}

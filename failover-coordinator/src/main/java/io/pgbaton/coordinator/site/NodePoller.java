package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Polls the nodes of both sites, each on its own thread. The decider's thread waits for a poll only
 * when it chooses to. Thread-safe.
 */
final class NodePoller implements AutoCloseable {
    /** The timeout for a connection or statement that may cross the link to the other site. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final Logger LOG = Logger.getLogger(NodePoller.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** The poll interval while clients are paused. */
    private static final Duration FAST_POLL_INTERVAL = Duration.ofMillis(20);

    /** How long a node's last response remains valid, unless the node is known to be down. */
    static final Duration RESPONSE_VALIDITY = Duration.ofSeconds(3);

    private final ClusterSpec spec;
    private final NodeDialer dialer;
    private final Runnable onChange;
    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, Answer> answers = new HashMap<>();
    private final Set<String> refusing = new HashSet<>();
    private final Set<String> unasked = new HashSet<>();
    private final Map<String, Promise> promised = new HashMap<>();
    private volatile long fastPollUntil = System.nanoTime();
    private volatile boolean closed;

    private record Answer(SiteNodeState state, long nanos) {}

    /**
     * Starts polling all nodes.
     *
     * @param onChange called when a node responds for the first time, or when its site notes have
     *     changed
     */
    NodePoller(ClusterSpec spec, NodeDialer dialer, Runnable onChange) {
        this.spec = spec;
        this.dialer = dialer;
        this.onChange = onChange;
        for (ClusterSpec.Node node : spec.allNodes()) {
            unasked.add(node.name());
            threads.add(
                    Thread.ofVirtual().name("look-" + node.name()).unstarted(() -> watch(node)));
        }
        threads.forEach(Thread::start);
    }

    /** Opens a session as the control role, without taking the control lock. */
    Session open(String node) throws NodeException {
        return dialer.connect(
                spec.nodeOrThrow(node).address(),
                Login.readOnly(spec.credentials().control(), ControlSession.DATABASE),
                TIMEOUT);
    }

    /** Writes a site note on a primary, in a new session. */
    void write(String primary, SiteNote note) throws NodeException {
        try (Session session = open(primary)) {
            Notes.write(session, note, TIMEOUT);
        }
    }

    /**
     * Returns the latest known state of all nodes. A remote node with a different system identifier
     * is ignored, because its address must be wrong.
     */
    synchronized SiteSnapshot currentState() {
        long now = System.nanoTime();
        Set<String> systems =
                spec.nodes().stream()
                        .map(node -> answers.get(node.name()))
                        .filter(Objects::nonNull)
                        .map(answer -> answer.state().system())
                        .collect(Collectors.toSet());
        boolean homeAsked = spec.nodes().stream().noneMatch(node -> unasked.contains(node.name()));
        Map<String, SiteNodeState> states = new HashMap<>();
        answers.forEach((node, answer) -> {
            if (systems.isEmpty() ? homeAsked : systems.contains(answer.state().system())) {
                promised.merge(node, answer.state().promise(), Promise::max);
                if (now - answer.nanos() < RESPONSE_VALIDITY.toNanos()) {
                    states.put(node, answer.state());
                }
            }
        });
        return new SiteSnapshot(spec, states, refusing, unasked, promised);
    }

    /** Switches to the short poll interval for the next few seconds. */
    void pollFaster() {
        boolean idle = System.nanoTime() - fastPollUntil > 0;
        fastPollUntil = System.nanoTime() + RESPONSE_VALIDITY.toNanos();
        if (idle) {
            threads.forEach(LockSupport::unpark);
        }
    }

    /**
     * Polls at the short interval until the condition holds or the timeout expires, and returns the
     * state of the nodes at that time.
     */
    synchronized SiteSnapshot await(Predicate<SiteSnapshot> condition, Duration bound) {
        long deadline = System.nanoTime() + bound.toNanos();
        while (true) {
            pollFaster();
            SiteSnapshot snapshot = currentState();
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0 || condition.test(snapshot)) {
                return snapshot;
            }
            try {
                wait(left);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new StepGuard.LeadershipLost("interrupted while polling the sites' nodes");
            }
        }
    }

    private void watch(ClusterSpec.Node node) {
        while (!closed) {
            try (Session session = open(node.name())) {
                SiteNodeQuery query = new SiteNodeQuery(session, TIMEOUT);
                while (!closed) {
                    answered(node.name(), query.readState());
                    LockSupport.parkNanos(
                            (System.nanoTime() - fastPollUntil < 0
                                            ? FAST_POLL_INTERVAL
                                            : POLL_INTERVAL)
                                    .toNanos());
                }
            } catch (NodeException e) {
                LOG.debugf("node poll failed node=%s cause=%s", node.name(), e.getMessage());
                failed(node.name(), e.kind());
            } catch (RuntimeException e) {
                LOG.debugf(
                        "node poll failed node=%s cause=%s", node.name(), Failures.reason(e, LOG));
                failed(node.name(), NodeException.Kind.SQL);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private void answered(String node, SiteNodeState state) {
        Answer before;
        synchronized (this) {
            before = answers.put(node, new Answer(state, System.nanoTime()));
            refusing.remove(node);
            unasked.remove(node);
            notifyAll();
        }
        if (before == null || !before.state().notes().equals(state.notes())) {
            onChange.run();
        }
    }

    private synchronized void failed(String node, NodeException.Kind how) {
        unasked.remove(node);
        refusing.remove(node);
        if (how == NodeException.Kind.REFUSED) {
            refusing.add(node);
        }
        if (how == NodeException.Kind.REFUSED || how == NodeException.Kind.RESTARTING) {
            answers.computeIfPresent(
                    node,
                    (name, last) ->
                            new Answer(
                                    last.state(), System.nanoTime() - RESPONSE_VALIDITY.toNanos()));
        }
        notifyAll();
    }

    @Override
    public void close() {
        closed = true;
    }
}

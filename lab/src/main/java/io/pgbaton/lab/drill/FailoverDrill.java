package io.pgbaton.lab.drill;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.events.RecoveryCompleted;
import io.pgbaton.events.Topic;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.LabEvents;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Triggers a failover or switchover while clients write, waits for it to complete, and measures the
 * effect. By default it kills the primary's host.
 *
 * <ol>
 *   <li>Clients start writing through the pool, and pgbaton's events are consumed.
 *   <li>The trigger runs: the host is killed, or a switchover is requested.
 *   <li>The drill waits, up to a timeout, until a new epoch is sealed and the pool routes to its
 *       primary.
 *   <li>The clients continue briefly, so that each of them is seen to write again.
 *   <li>If exactly one node is writable, it is checked for all acknowledged writes.
 * </ol>
 */
public final class FailoverDrill implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration LOAD_AFTER = Duration.ofMillis(1500);
    private static final Duration LOAD_BEFORE = Duration.ofMillis(2000);
    private static final int VANTAGES = 2;

    /** The topics that report decisions, which are all that the measurements need. */
    private static final Set<Topic> DECISIONS = Set.of(Topic.TOPOLOGY, Topic.RECOVERY, Topic.POOLS);

    private static final Set<Topic> WITH_OBSERVATIONS =
            Set.of(Topic.OBSERVATIONS, Topic.TOPOLOGY, Topic.RECOVERY, Topic.POOLS);

    private final Lab lab;
    private final EtcdJsonClient etcd;
    private final int connections;
    private final int perSecond;
    private final Trigger trigger;
    private final boolean reported;
    private final List<Envelope> received = new CopyOnWriteArrayList<>();
    private final LabEvents feed;
    private volatile Consumer<Envelope> listener = event -> {};

    /**
     * Creates a drill that kills the primary's host.
     *
     * @param perSecond the total inserts per second over all connections
     */
    public FailoverDrill(Lab lab, int connections, int perSecond) {
        this(lab, connections, perSecond, Lab::kill);
    }

    /** Creates a drill with a trigger other than {@link Lab#kill}. */
    public FailoverDrill(Lab lab, int connections, int perSecond, Trigger trigger) {
        this(lab, connections, perSecond, trigger, WITH_OBSERVATIONS, true);
    }

    /**
     * Creates a drill that polls etcd instead of waiting for events, for a lab in which Kafka also
     * fails.
     */
    public static FailoverDrill withoutEvents(Lab lab, int connections, int perSecond) {
        return new FailoverDrill(lab, connections, perSecond, Lab::kill, DECISIONS, false);
    }

    /**
     * Creates a drill for benchmarks. It does not consume the high-volume observations, so as not
     * to affect the measurement.
     */
    public static FailoverDrill measuring(
            Lab lab, int connections, int perSecond, Trigger trigger) {
        return new FailoverDrill(lab, connections, perSecond, trigger, DECISIONS, true);
    }

    private FailoverDrill(
            Lab lab,
            int connections,
            int perSecond,
            Trigger trigger,
            Set<Topic> topics,
            boolean reported) {
        this.lab = lab;
        this.trigger = trigger;
        this.reported = reported;
        this.etcd = new EtcdJsonClient(lab);
        this.connections = connections;
        this.perSecond = perSecond;
        this.feed =
                LabEvents.follow(
                        lab,
                        topics,
                        event -> {
                            received.add(event);
                            listener.accept(event);
                        });
    }

    /** The action that triggers the failover or switchover. */
    @FunctionalInterface
    public interface Trigger {
        /** Runs the action, without waiting for its consequences. */
        void inject(Lab lab, String primary);
    }

    /** Receives the progress of a drill, for display. */
    public interface Listener {
        Listener NONE = new Listener() {};

        /** Called when the clients are writing, before the trigger runs. */
        default void before(String primary, long epoch) {}

        /** Called after the trigger has run, for example after the host was killed. */
        default void killed(String primary, Instant at) {}

        /** Called for each event, on the consumer's thread, possibly before {@link #killed}. */
        default void received(Envelope event) {}

        /**
         * Called when a new epoch is sealed and the pool routes to its primary. The clients are
         * still writing.
         */
        default void recovered() {}
    }

    public DrillOutcome run(Listener observer) {
        Topology before =
                topology()
                        .orElseThrow(() ->
                                new LabFailure(
                                        "etcd has no topology: the cluster was not adopted",
                                        "Logs: " + lab.run().logs()));
        long epoch = before.epoch().number();
        PostgresServer primary = lab.node(before.primary());
        listener = observer::received;
        try (LoadClient load =
                LoadClient.start(
                        () -> lab.pgbouncer().connect(new Properties()), connections, perSecond)) {
            observer.before(primary.name(), epoch);
            letRun(load, LOAD_BEFORE);
            Instant killed = Instant.now();
            long killedNanos = System.nanoTime();
            trigger.inject(lab, primary.name());
            observer.killed(primary.name(), killed);
            boolean repaired = awaitRecovery(epoch);
            Optional<Duration> total =
                    repaired
                            ? Optional.of(Duration.ofNanos(System.nanoTime() - killedNanos))
                            : Optional.empty();
            if (repaired) {
                observer.recovered();
            }
            letRun(load, LOAD_AFTER);
            var report = load.report(killedNanos);
            load.stop();
            List<PostgresServer> writable = new ClusterInspector(lab.nodes()).writable();
            Optional<Topology> after = topology();
            return new DrillOutcome(
                    primary.name(),
                    writable.stream().map(PostgresServer::name).toList(),
                    after.map(topology -> topology.epoch().number()),
                    after.map(Topology::primary),
                    after.filter(topology -> topology.epoch().number() > epoch).isPresent(),
                    report,
                    writable.size() == 1
                            ? Optional.of(lost(load, writable.getFirst()))
                            : Optional.empty(),
                    Figures.of(
                            killed, after.map(t -> t.epoch().number()).orElse(epoch + 1), received),
                    steps(epoch),
                    total,
                    Optional.empty());
        }
    }

    /**
     * Waits until a majority of the vantages have reported that a node refuses connections. Returns
     * false on timeout.
     */
    public boolean awaitReportedDown(String node, Duration timeout) {
        Set<String> vantages = ConcurrentHashMap.newKeySet();
        Consumer<Envelope> onEvent =
                event -> {
                    if (event.data() instanceof NodeObserved seen
                            && seen.node().equals(node)
                            && seen.outcome() == ProbeOutcome.REFUSED) {
                        vantages.add(seen.vantage());
                    }
                };
        // A lasting failure is published only twice a minute.
        received.forEach(onEvent);
        try (LabEvents observations = LabEvents.follow(lab, Set.of(Topic.OBSERVATIONS), onEvent)) {
            Await.until(
                    node + " to be reported as down", timeout, () -> vantages.size() >= VANTAGES);
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    @Override
    public void close() {
        feed.close();
    }

    private boolean awaitRecovery(long epoch) {
        try {
            String what = "a new epoch to be sealed and the pool to route to its primary";
            if (reported) {
                Await.until(
                        what, recoveryTimeout(), () -> Handover.completedAfter(received, epoch));
            } else {
                Await.until(
                        what,
                        recoveryTimeout(),
                        POLL_INTERVAL,
                        () -> Handover.recorded(etcd, epoch));
            }
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    /** In a busy lab, a switchover may first wait for checkpoints, and a failover for replay. */
    private Duration recoveryTimeout() {
        return lab.plan().has(LabPlan.Extra.BUSY) ? TIMEOUT.multipliedBy(3) : TIMEOUT;
    }

    /** Lets the clients make as many writes as they normally make in the given time. */
    private void letRun(LoadClient load, Duration moment) {
        long enough = load.acknowledgedCount() + perSecond * moment.toMillis() / 1000;
        try {
            Await.until(
                    "the clients to write",
                    moment.multipliedBy(5),
                    () -> load.acknowledgedCount() >= enough);
        } catch (LabFailure e) {
            // The clients cannot write; the report shows this as a write gap.
        }
    }

    private Map<String, Long> steps(long epoch) {
        return received.stream()
                .map(Envelope::data)
                .filter(RecoveryCompleted.class::isInstance)
                .map(RecoveryCompleted.class::cast)
                .filter(completed -> completed.epoch() > epoch)
                .findFirst()
                .map(RecoveryCompleted::stepMillis)
                .orElse(Map.of());
    }

    private Optional<Topology> topology() {
        return etcd.get(Key.topology(LabClusterFile.CLUSTER));
    }

    private static long lost(LoadClient load, PostgresServer primary) {
        try (Connection connection = primary.connect(Role.APP, "orders")) {
            return load.missingOn(connection);
        } catch (SQLException e) {
            throw new LabFailure(
                    "cannot read the clients' rows back from "
                            + primary.name()
                            + ": "
                            + e.getMessage(),
                    "See its log.",
                    e);
        }
    }
}

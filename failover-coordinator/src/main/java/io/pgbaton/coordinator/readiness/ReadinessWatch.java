package io.pgbaton.coordinator.readiness;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.operations.readiness.FitnessReader;
import io.pgbaton.operations.readiness.NodeFitness;
import io.pgbaton.operations.readiness.NodeProfile;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import io.pgbaton.operations.readiness.ReplicationLogins;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Periodically checks, while the cluster is healthy, that each node has what a failover needs,
 * rehearses the failover's steps there ({@link Rehearsal}), and raises the alert {@code not-ready}
 * if something is missing. A new problem is checked again soon. The alert fires after two
 * consecutive checks with a problem, so that a half-written file does not raise it, and resolves
 * after two without one, so that a flapping problem raises only one alert.
 *
 * <p>The rehearsal and the replication logins need most of a check's logins. While nothing is
 * wrong, each routine check therefore runs them on only one node, in turn.
 */
public final class ReadinessWatch {

    /** The interval between routine checks. */
    private static final Duration INTERVAL = Duration.ofMinutes(2);

    private static final Duration INTERVAL_WHILE_UNREADY = Duration.ofSeconds(30);
    private static final Duration CONFIRMATION_DELAY = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final String TOO_MANY = "53300";

    /** The number of missed checks after which a node counts as down rather than busy. */
    private static final int MISSES_UNTIL_DOWN = 2;

    private final RecoveryContext context;
    private final LongSupplier nanoTime;
    private final FitnessReader reader;

    /** The dialer for all but the rehearsal, which must not wait while it holds a node's lock. */
    private final NodeDialer dialer;

    private final CrossChecks crossChecks;
    private final NotReadyNodes notReady;
    private final Alert alert;
    private final BooleanSupplier mayWait;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final Backoff confirmations = new Backoff(CONFIRMATION_DELAY, INTERVAL_WHILE_UNREADY);
    private volatile Found last;
    private volatile @Nullable Instant checkedAt;

    /** Whether a new check has been requested ahead of schedule. */
    private volatile boolean wanted;

    private @Nullable Object question;
    private long askedAt;

    /** The promise and the responding nodes of the last check. */
    private List<Object> basis = List.of();

    private int turn;

    /**
     * The result of one readiness check.
     *
     * @param at when the check began, in nanoseconds
     * @param holds the time until the next check is due
     */
    private record Found(Readiness readiness, ReplicationLogins logins, long at, Duration holds) {}

    /**
     * The last known readiness of a node.
     *
     * @param fitness the node's last reported state, or null if it has never responded
     * @param tried the defects that the last rehearsal found on the node
     * @param missed the number of checks that the node has not answered since
     * @param stopped whether the last check failed in another way than by a timeout
     */
    private record Seen(
            @Nullable NodeFitness fitness,
            List<ReadinessFinding> tried,
            int missed,
            boolean stopped) {

        Seen(@Nullable NodeFitness fitness, List<ReadinessFinding> tried) {
            this(fitness, tried, 0, false);
        }

        Seen refusing(ReadinessFinding defect) {
            return new Seen(fitness, List.of(defect));
        }

        boolean lacksRights() {
            return fitness != null && !fitness.grants().allowFailover();
        }

        /**
         * Records another missed check. The findings about the node's configuration files are kept,
         * because they may be the reason why it is down.
         */
        Seen missedAgain(NodeException cause) {
            NodeFitness known = fitness;
            if (known != null && missed >= MISSES_UNTIL_DOWN) {
                known = known.asUnreachable();
            }
            return new Seen(known, tried, missed + 1, cause.kind() != NodeException.Kind.SILENT);
        }
    }

    /** Creates a watch for a standby site, which does not check the logins through the pools. */
    public ReadinessWatch(RecoveryContext context, LongSupplier nanoTime, RoutineLogins logins) {
        this(context, nanoTime, logins, List::of, () -> false);
    }

    /**
     * Creates a decider's watch. A known problem is checked even while routine logins are
     * suspended, because the forecast depends on it.
     */
    public ReadinessWatch(RecoveryContext context, LongSupplier nanoTime, DeciderContext decider) {
        this(
                context,
                nanoTime,
                decider.routineLogins(),
                decider.pools()::fresh,
                () -> decider.routineLogins().areSuspended() && !isFiring(decider));
    }

    private ReadinessWatch(
            RecoveryContext context,
            LongSupplier nanoTime,
            RoutineLogins logins,
            Supplier<List<PoolObserved>> pools,
            BooleanSupplier mayWait) {
        this.mayWait = mayWait;
        NodeDialer limited = logins.limiting(context.dialer());
        // An operator's request does not queue behind the routine checks of other clusters.
        this.dialer =
                (address, login, timeout) ->
                        (wanted ? context.dialer() : limited).connect(address, login, timeout);
        this.crossChecks = new CrossChecks(context.withDialer(dialer), nanoTime, pools);
        this.context = context;
        this.notReady =
                new NotReadyNodes(
                        context.spec().nodes().stream()
                                .map(ClusterSpec.Node::name)
                                .collect(Collectors.toSet()));
        this.nanoTime = nanoTime;
        this.reader = new FitnessReader(TIMEOUT);
        this.alert = Alert.ofCluster(context, AlertKind.NOT_READY);
        this.last =
                new Found(
                        Readiness.NO_PROBLEMS,
                        ReplicationLogins.NONE,
                        nanoTime.getAsLong(),
                        Duration.ZERO);
    }

    private static boolean isFiring(DeciderContext decider) {
        return decider.cached()
                .get()
                .get(Key.alert(decider.cluster(), AlertKind.NOT_READY.label(), decider.cluster()))
                .isPresent();
    }

    public boolean due() {
        return wanted || age() >= last.holds().toNanos();
    }

    /** Returns the result of the last readiness check. */
    public Readiness lastResult() {
        return last.readiness();
    }

    /** Returns the topology with the nodes that are now known not to be ready. */
    public Topology recordIn(Topology topology) {
        return notReady.applyTo(topology);
    }

    /** Returns when the last readiness check began, or empty if none has ended. */
    public Optional<Instant> lastCheckedAt() {
        return Optional.ofNullable(checkedAt);
    }

    /** Returns a forecast of the next failover, corrected by the last readiness check. */
    public Forecast.Succession adjustForecast(Forecast.Succession succession) {
        Found found = last;
        if (found.holds().isZero() && succession instanceof Forecast.Succession.Of some) {
            return new Forecast.Succession.Unchecked(some.nodes());
        }
        return Forecast.adjustForReadiness(succession, found.readiness(), found.logins());
    }

    /**
     * Returns whether a check has run since this method was first called with the given request. If
     * not, requests one.
     */
    public boolean hasCheckedSince(Object asked) {
        if (!asked.equals(question)) {
            question = asked;
            askedAt = nanoTime.getAsLong();
        }
        boolean newer = !last.holds().isZero() && last.at() - askedAt >= 0;
        wanted = !newer;
        return newer;
    }

    private long age() {
        return nanoTime.getAsLong() - last.at();
    }

    /**
     * Checks all nodes, and updates the alert. A routine check is skipped while such logins are
     * suspended.
     *
     * @param promise the sealed epoch, with the decider's token
     * @param primary the sealed epoch's primary
     */
    public void check(Promise promise, String primary) {
        if (!wanted && mayWait.getAsBoolean()) {
            return;
        }
        long began = nanoTime.getAsLong();
        Instant beganAt = context.clock().instant();
        boolean awaited = wanted;
        Set<String> listed = notReady.recorded();
        Map<String, NodeProfile> answering = new ConcurrentHashMap<>();
        ClusterSpec spec = context.spec();
        Rehearsal rehearsal = new Rehearsal(context, promise, primary);
        onEach(
                spec.nodes().stream().map(ClusterSpec.Node::name).toList(),
                (name, before) -> read(spec.nodeOrThrow(name), before, rehearsal, answering));
        List<ReadinessFinding> unread =
                spec.isRemote(primary) ? readOtherSite(answering) : List.of();
        Set<String> tested = nodesToTest(promise, answering.keySet(), awaited);
        onEach(
                tested.stream().filter(name -> !spec.isRemote(name)).toList(),
                (name, before) -> rehearse(name, before, rehearsal));
        Map<String, NodeFitness> nodes = new TreeMap<>();
        List<ReadinessFinding> tried = new ArrayList<>();
        new TreeMap<>(seen)
                .forEach((name, now) -> {
                    if (now.fitness() != null) {
                        nodes.put(name, now.fitness());
                    }
                    tried.addAll(now.tried());
                });
        ReplicationLogins logins =
                crossChecks.testReplicationLogins(
                        answering.keySet(), tested, primary, last.logins());
        Readiness found =
                logins.addTo(Readiness.of(spec, nodes, tried, context.clock().instant()), spec)
                        .and(crossChecks.findDifferences(answering, primary, listed, awaited))
                        .and(new Readiness(context.programs().findings(spec)))
                        .and(new Readiness(List.of(), new TreeMap<>(), unread));
        notReady.update(found, answering.keySet(), primary, listed);
        Readiness before = last.readiness();
        updateAlert(before, found);
        last = new Found(found, logins, began, interval(before, found));
        checkedAt = beganAt;
        wanted = false;
    }

    /**
     * Adds the profiles of the active site's nodes, with which this site's are compared and test
     * their logins. Returns what cannot be checked because a node does not respond.
     */
    private List<ReadinessFinding> readOtherSite(Map<String, NodeProfile> answering) {
        ClusterSpec spec = context.spec();
        return spec.remoteNodes().stream()
                .gather(
                        Gatherers.mapConcurrent(
                                spec.remoteNodes().size(),
                                node -> {
                                    try {
                                        answering.put(
                                                node.name(),
                                                reader.read(dialer, spec, node).profile());
                                        return Stream.<ReadinessFinding>of();
                                    } catch (NodeException e) {
                                        return Stream.of(
                                                ReadinessFinding.weak(
                                                        node.name(),
                                                        "whether this site matches it, and can replicate to and from it: "
                                                                + e.getMessage()));
                                    }
                                }))
                .flatMap(unread -> unread)
                .toList();
    }

    /**
     * Returns the time until the next check, which grows while a problem lasts. A timeout does not
     * shorten it, because more logins would prolong an overload.
     */
    private Duration interval(Readiness before, Readiness found) {
        if (!found.defects().isEmpty()) {
            return confirmations.next();
        }
        if (!before.defects().isEmpty()) {
            return CONFIRMATION_DELAY;
        }
        confirmations.reset();
        boolean remoteUnread =
                found.unchecked().stream().anyMatch(open -> context.spec().isRemote(open.node()));
        return remoteUnread || seen.values().stream().anyMatch(Seen::stopped)
                ? INTERVAL_WHILE_UNREADY
                : INTERVAL;
    }

    private void updateAlert(Readiness before, Readiness found) {
        if (found.defects().isEmpty()) {
            if (before.defects().isEmpty()) {
                alert.clear();
            }
        } else if (!before.defects().isEmpty()) {
            alert.raise(
                    before.isCritical() && found.isCritical()
                            ? Severity.CRITICAL
                            : Severity.WARNING,
                    String.join("; ", found.messages()));
        }
    }

    /** Returns the nodes on which this check rehearses, and tests the replication logins. */
    private Set<String> nodesToTest(Promise promise, Set<String> answering, boolean awaited) {
        List<String> nodes = answering.stream().sorted().toList();
        List<Object> before = basis;
        basis = List.of(promise, nodes);
        boolean routine =
                !awaited
                        && basis.equals(before)
                        && !nodes.isEmpty()
                        && last.readiness().defects().isEmpty()
                        && last.logins().untestedReason(nodes).isEmpty();
        return routine ? Set.of(nodes.get(turn++ % nodes.size())) : Set.copyOf(nodes);
    }

    /** Updates what is known of some nodes, all at once. */
    private void onEach(Collection<String> nodes, BiFunction<String, Seen, Seen> update) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (String node : nodes) {
                Seen before = seen.getOrDefault(node, new Seen(null, List.of()));
                threads.execute(() -> seen.put(node, update.apply(node, before)));
            }
        }
    }

    private Seen read(
            ClusterSpec.Node node,
            Seen known,
            Rehearsal rehearsal,
            Map<String, NodeProfile> answering) {
        try {
            NodeFitness fitness = reader.read(dialer, context.spec(), node);
            answering.put(node.name(), fitness.profile());
            return new Seen(fitness, known.tried());
        } catch (NodeException e) {
            return failed(node.name(), known, rehearsal, e);
        }
    }

    private Seen rehearse(String node, Seen known, Rehearsal rehearsal) {
        try {
            // Skip the rehearsal if privileges are missing: its failure is already known.
            return new Seen(
                    known.fitness(),
                    known.lacksRights()
                            ? List.of()
                            : rehearsal.rehearse(node).orElse(known.tried()));
        } catch (NodeException e) {
            return failed(node, known, rehearsal, e);
        }
    }

    /** A node that is down is not reported here, because other alerts cover that. */
    private Seen failed(String node, Seen known, Rehearsal rehearsal, NodeException e) {
        return switch (e.kind()) {
            case REJECTED, NOT_DIALLED -> known.refusing(loginFinding(node, e));
            case SQL -> known.refusing(rehearsal.rejectionDefect(node, e));
            default -> known.missedAgain(e);
        };
    }

    private ReadinessFinding loginFinding(String node, NodeException e) {
        String user = context.spec().credentials().control().user();
        return ReadinessFinding.stuck(
                node, "role %s cannot log in: %s%s".formatted(user, e.getMessage(), remedy(e)));
    }

    private static String remedy(NodeException e) {
        return TOO_MANY.equals(e.sqlState())
                ? "; if max_connections is reached, new clients are rejected too: terminate idle sessions (pg_stat_activity) or raise the limit, and set reserved_connections = 1 (PostgreSQL 16 or later)"
                : "";
    }
}

package io.pgbaton.coordinator.identity;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.dns.HostResolver;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.ConninfoUpdate;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Records for each pair of nodes the numeric address at which one reaches the other, and keeps the
 * standbys' {@code hostaddr} equal to it (docs/install/dns.md). Nodes that are declared by IP
 * address need no route. The tests run on their own threads.
 */
public final class RouteWatch implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(RouteWatch.class);
    private static final Duration ROUTINE_INTERVAL = Duration.ofSeconds(30);

    /** The interval between tests of an unchanged route, each of which logs in to both nodes. */
    private static final Duration RETEST_INTERVAL = Duration.ofMinutes(15);

    private static final Duration FIRST_RETRY = Duration.ofMillis(500);
    private static final Duration MINIMUM_GAP = Duration.ofMillis(100);

    private final IdentityRecords records;
    private final NodeDialer dialer;
    private final RoutineLogins routineLogins;
    private final long token;
    private final Timers timers;
    private final BackgroundTasks tasks = new BackgroundTasks();
    private final ConninfoUpdate update = new ConninfoUpdate();
    private final Map<Pair, Basis> attempted = new ConcurrentHashMap<>();
    private final Map<Pair, Basis> confirmed = new ConcurrentHashMap<>();
    private final Map<Pair, Applied> applied = new ConcurrentHashMap<>();
    private final Map<Pair, Backoff> retries = new ConcurrentHashMap<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    private record Pair(String source, String target) {}

    /** A route that a standby was found to use. It is read again when this changes, or is old. */
    private record Applied(Basis basis, Epoch epoch, @Nullable String route) {}

    private record Test(Pair pair, String route) {}

    /** The inputs on which a route depends. The route is tested again when one of them changes. */
    private record Basis(
            ServerInstance source, ServerInstance target, String host, Set<String> resolved) {}

    /**
     * Creates the watch for one term of a decider.
     *
     * @param dialer a dialer that connects only to identified servers
     * @param token the decider's token
     * @param nanoTime a monotonic clock
     */
    RouteWatch(
            IdentityRecords records,
            NodeDialer dialer,
            RoutineLogins routineLogins,
            long token,
            LongSupplier nanoTime) {
        this.routineLogins = routineLogins;
        this.records = records;
        this.dialer = dialer;
        this.token = token;
        this.timers = new Timers(nanoTime);
    }

    /** Starts the route tests that are due, without waiting for them. */
    public void startDueTests(ClusterView view, RecoveryContext context) {
        KnownServers known = view.servers();
        if (known == null) {
            return;
        }
        List<ClusterSpec.Node> nodes = context.spec().allNodes();
        for (ClusterSpec.Node target : nodes) {
            if (ServerAddress.isIpLiteral(target.host())) {
                continue;
            }
            for (ClusterSpec.Node source : nodes) {
                Pair pair = new Pair(source.name(), target.name());
                Basis basis = basis(known, pair, target.host());
                if (basis != null
                        && (!basis.equals(attempted.get(pair)) || timers.isDue(pair))
                        && !mayWait(known, pair, basis)) {
                    tasks.runInBackground(
                            "route " + pair,
                            MINIMUM_GAP,
                            () -> check(view, known, pair, basis, context));
                }
            }
        }
    }

    /** Returns whether a test would only confirm a recorded route, and such tests are suspended. */
    private boolean mayWait(KnownServers known, Pair pair, Basis basis) {
        String recorded = known.identities().address(pair.source(), pair.target());
        return routineLogins.areSuspended()
                && recorded != null
                && basis.resolved().contains(recorded)
                && !retries.containsKey(pair);
    }

    private static @Nullable Basis basis(KnownServers known, Pair pair, String host) {
        ServerInstance source = known.server(pair.source());
        ServerInstance target = known.server(pair.target());
        if (source == null || target == null || pair.source().equals(pair.target())) {
            return null;
        }
        return new Basis(
                source, target, host, Set.copyOf(HostResolver.shared().cachedAddresses(host)));
    }

    private void check(
            ClusterView view, KnownServers known, Pair pair, Basis basis, RecoveryContext context) {
        if (!basis.equals(attempted.put(pair, basis))) {
            retries.remove(pair);
        }
        timers.postpone(
                pair,
                retries.computeIfAbsent(pair, _ -> new Backoff(FIRST_RETRY, ROUTINE_INTERVAL))
                        .next());
        try {
            String current = known.identities().address(pair.source(), pair.target());
            String route = route(pair, basis, current, context.spec());
            boolean recorded =
                    Objects.equals(route, current)
                            || records.recordRoute(known, pair.source(), pair.target(), route);
            if (recorded
                    && apply(view, known.topology(), pair, basis, route, context)
                    && route != null) {
                retries.remove(pair);
                timers.postpone(pair, ROUTINE_INTERVAL);
            }
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.SQL) {
                warnOnce(context.spec(), pair, e);
            }
        }
    }

    /**
     * Updates the source node's {@code hostaddr} if the target is the primary. Returns false if an
     * update may still be outstanding.
     */
    private boolean apply(
            ClusterView view,
            Topology topology,
            Pair pair,
            Basis basis,
            @Nullable String route,
            RecoveryContext context)
            throws NodeException {
        if (view.lacksStablePrimary()) {
            return false;
        }
        Applied wanted = new Applied(basis, topology.epoch(), route);
        String timer = "hostaddr " + pair;
        if (!pair.target().equals(topology.primary())
                || (wanted.equals(applied.get(pair)) && !timers.isDue(timer))) {
            return true;
        }
        applied.remove(pair);
        boolean done =
                update.setHostaddr(
                        context.withDialer(dialer).access(new Promise(topology.epoch(), token)),
                        pair.source(),
                        topology,
                        route);
        if (done) {
            applied.put(pair, wanted);
            timers.postpone(timer, RETEST_INTERVAL);
        }
        return done;
    }

    private @Nullable String route(
            Pair pair, Basis basis, @Nullable String current, ClusterSpec spec)
            throws NodeException {
        RouteChoice choice =
                new RouteChoice(
                        basis.target(), new RouteProbe(dialer, spec, pair.source(), pair.target()));
        if (current != null && basis.equals(confirmed.get(pair))) {
            Test test = new Test(pair, current);
            if (!timers.isDue(test)) {
                return current;
            }
            if (choice.reaches(current)) {
                timers.postpone(test, RETEST_INTERVAL);
                return current;
            }
        }
        boolean byName = HostResolver.shared().resolves(basis.host());
        String route = choice.choose(current, basis.resolved().stream().sorted().toList(), byName);
        if (byName) {
            confirmed.put(pair, basis);
        }
        return route;
    }

    private void warnOnce(ClusterSpec spec, Pair pair, NodeException cause) {
        if (warned.add(pair.source())) {
            LOG.warnf(
                    "standby depends on DNS, because its routes cannot be tested; run the current grants.sql cluster=%s node=%s cause=%s",
                    spec.name(), pair.source(), cause.getMessage());
        }
    }

    @Override
    public void close() {
        tasks.close();
    }
}

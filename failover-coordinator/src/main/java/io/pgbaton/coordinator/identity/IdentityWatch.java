package io.pgbaton.coordinator.identity;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.dns.HostResolver;
import io.pgbaton.connect.node.IdentifyingDialer;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.identity.Identification;
import io.pgbaton.operations.identity.IdentityResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the server at each node's declared address for one term of a decider, records the
 * result, and raises the alert {@code unidentified-server}. The checks run on their own threads,
 * also while a journal is open, because a recovery may be waiting for a node that has returned at a
 * new address.
 */
public final class IdentityWatch implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * The interval of routine checks. They detect an address that now reaches another server while
     * all open sessions still work. A host name that resolves differently is checked at once.
     */
    private static final Duration ROUTINE_INTERVAL = Duration.ofMinutes(1);

    private static final Duration INTERVAL_WHILE_DOWN = Duration.ofSeconds(10);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MINIMUM_GAP = Duration.ofMillis(100);

    /**
     * How long a problem must persist before the alert is raised. A standby that has just started
     * needs a moment to connect and catch up.
     */
    private static final Duration ALERT_AFTER = Duration.ofSeconds(3);

    private static final String RECONCILE = "identity records";

    private final DeciderContext decider;
    private final IdentityRecords records;
    private final Timers timers;
    private final BackgroundTasks tasks = new BackgroundTasks();

    /**
     * The addresses and the recorded identity that the latest check of each node used. A node
     * without an entry is due for a check.
     */
    private final Map<String, Basis> checked = new ConcurrentHashMap<>();

    private record Basis(
            NodeAddress declared, Set<String> resolved, @Nullable NodeIdentity identity) {}

    /**
     * Creates the watch for one term of a decider.
     *
     * @param decider the decider's context, whose dialer must connect without identifying servers
     * @param nanoTime a monotonic clock
     */
    public IdentityWatch(DeciderContext decider, LeaderGuard leaderGuard, LongSupplier nanoTime) {
        this.decider = decider;
        this.records =
                new IdentityRecords(
                        decider.store(), decider.cluster(), leaderGuard, decider.clock());
        this.timers = new Timers(nanoTime);
    }

    /**
     * Returns a dialer that connects only to identified servers. Meeting any other server triggers
     * a new check of that node.
     */
    public NodeDialer dialer() {
        return new IdentifyingDialer(
                decider.dialer(),
                () -> decider.view().map(ClusterView::servers).orElse(null),
                checked::remove);
    }

    /** Returns a watch that records the routes between the identified servers. */
    public RouteWatch routes(long token, LongSupplier nanoTime) {
        return new RouteWatch(
                records,
                decider.routineLogins().limiting(dialer()),
                decider.routineLogins(),
                token,
                nanoTime);
    }

    /** Starts the identity checks that are due, without waiting for them. */
    public void startDueChecks(ClusterView view, RecoveryContext context) {
        if (context.spec().engine() != ClusterSpec.Engine.STREAMING || view.topology() == null) {
            return;
        }
        KnownServers known = view.servers();
        if (known == null
                || known.identities().nodes().keySet().stream()
                        .anyMatch(node -> known.declared().node(node).isEmpty())) {
            tasks.runInBackground(RECONCILE, RETRY_INTERVAL, records::reconcile);
        }
        if (known == null) {
            return;
        }
        for (ClusterSpec.Node node : known.declared().allNodes()) {
            if (!basis(known, node).equals(checked.get(node.name())) || timers.isDue(node.name())) {
                tasks.runInBackground(
                        node.name(),
                        MINIMUM_GAP,
                        () -> check(known, node, view.recovering(), context));
            }
        }
    }

    private static Basis basis(KnownServers known, ClusterSpec.Node node) {
        List<String> resolved =
                ServerAddress.isIpLiteral(node.host())
                        ? List.of()
                        : HostResolver.shared().cachedAddresses(node.host());
        return new Basis(
                node.address(), Set.copyOf(resolved), known.identities().nodes().get(node.name()));
    }

    /** Checks the identity of the server at one node's declared address, on the calling thread. */
    void check(
            KnownServers known,
            ClusterSpec.Node node,
            boolean recovering,
            RecoveryContext context) {
        String name = node.name();
        checked.put(name, basis(known, node));
        timers.postpone(name, RETRY_INTERVAL);
        IdentityResult result =
                new Identification(
                                (address, login, timeout) ->
                                        decider.dialer()
                                                .connect(
                                                        address,
                                                        login.resumable("identity"),
                                                        timeout),
                                known.declared().credentials().control(),
                                TIMEOUT,
                                millis -> Wait.sleep(Duration.ofMillis(millis)),
                                known)
                        .identify(name, () -> records.startToken(name), recovering);
        boolean moved = !known.effective(node).equals(node);
        Alert alert = Alert.ofNode(context, name, AlertKind.UNIDENTIFIED_SERVER);
        switch (result) {
            case IdentityResult.Identified identified -> {
                if (moved
                        || !known.isRecorded(name, identified.facts())
                        || hasNewAddress(known, node, identified.facts())) {
                    records.reconcile();
                    records.record(known, node, identified);
                } else {
                    timers.postpone(name, ROUTINE_INTERVAL);
                }
                resolve(alert);
            }
            case IdentityResult.Rejected rejected -> {
                records.reconcile();
                if (!moved && known.posesAsPrimary(name, rejected.facts())) {
                    records.reject(known, name, rejected.facts().instance());
                }
                raise(alert, Severity.CRITICAL, rejected(known, node, rejected));
            }
            case IdentityResult.Unreachable(NodeException cause) when moved ->
                    raise(
                            alert,
                            Severity.WARNING,
                            "the cluster file has a new address for %s, where no server can be identified (%s). pgbaton still uses %s. Correct the file, or start %s at the new address"
                                    .formatted(
                                            name,
                                            cause.getMessage(),
                                            known.effective(node).endpoint(),
                                            name));
            case IdentityResult.Unreachable _ -> {
                // Other alerts report a node that is down.
                timers.postpone(name, INTERVAL_WHILE_DOWN);
                resolve(alert);
            }
        }
    }

    /** Returns whether the host name no longer resolves to the address that is recorded. */
    private static boolean hasNewAddress(
            KnownServers known, ClusterSpec.Node node, ServerFacts facts) {
        ServerInstance recorded = known.server(node.name());
        return recorded != null
                && !recorded.peer().equals(facts.instance().peer())
                && !ServerAddress.isIpLiteral(node.host())
                && !HostResolver.shared().cachedAddresses(node.host()).contains(recorded.peer());
    }

    private static String rejected(
            KnownServers known, ClusterSpec.Node node, IdentityResult.Rejected rejected) {
        ClusterSpec.Node used = known.effective(node);
        String name = node.name();
        return "the server at %s is not identified as %s: %s. %s. Correct %s%s"
                .formatted(
                        node.endpoint(),
                        name,
                        rejected.why(),
                        used.equals(node)
                                ? "pgbaton treats " + name + " as unreachable"
                                : "The cluster file has this new address; pgbaton still uses "
                                        + used.endpoint(),
                        used.equals(node) ? "the address or its DNS record" : "the file",
                        rejected.overridable()
                                ? "; or, if that server is %s, restart it through pgbaton node prepare or run: pgbaton apply -f FILE --trust %s --reason TEXT"
                                        .formatted(name, name)
                                : "");
    }

    private void raise(Alert alert, Severity severity, String text) {
        if (timers.track(alert.subject(), AlertKind.UNIDENTIFIED_SERVER).compareTo(ALERT_AFTER) >= 0
                && tasks.shouldContinue()) {
            alert.raise(severity, text);
        }
    }

    private void resolve(Alert alert) {
        timers.track(alert.subject(), null);
        alert.clear();
    }

    @Override
    public void close() {
        tasks.close();
    }
}

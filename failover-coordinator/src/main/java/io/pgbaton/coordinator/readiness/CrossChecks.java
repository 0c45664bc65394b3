package io.pgbaton.coordinator.readiness;

import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.operations.readiness.AllowedDifferences;
import io.pgbaton.operations.readiness.ManagedBy;
import io.pgbaton.operations.readiness.NodeProfile;
import io.pgbaton.operations.readiness.PoolClient;
import io.pgbaton.operations.readiness.PoolClientAccess;
import io.pgbaton.operations.readiness.PoolResets;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import io.pgbaton.operations.readiness.RecentUsage;
import io.pgbaton.operations.readiness.ReplicationLoginProbe;
import io.pgbaton.operations.readiness.ReplicationLogins;
import io.pgbaton.operations.readiness.StandbyComparison;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The readiness checks that involve more than one server. They block, and change nothing. */
final class CrossChecks {

    private static final Logger LOG = Logger.getLogger(CrossChecks.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final ClusterSpec spec;
    private final NodeDialer dialer;
    private final ReplicationRoutes routes;
    private final RecentUsage usage;
    private final Supplier<List<PoolObserved>> pools;

    CrossChecks(
            RecoveryContext context, LongSupplier nanoTime, Supplier<List<PoolObserved>> pools) {
        this.spec = context.spec();
        this.dialer = context.dialer();
        this.routes = context.routes();
        this.usage = new RecentUsage(dialer, spec, nanoTime);
        this.pools = pools;
    }

    /**
     * Tests the replication login from some nodes to every other responding one that is, or may
     * become, the primary.
     *
     * @param earlier the results that remain valid for the other responding nodes
     */
    ReplicationLogins testReplicationLogins(
            Set<String> answering, Set<String> sources, String primary, ReplicationLogins earlier) {
        List<String> nodes = List.copyOf(new TreeSet<>(answering));
        ReplicationLoginProbe probe = new ReplicationLoginProbe(dialer, spec, routes);
        return new ReplicationLogins(
                nodes.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        spec.nodes().size(),
                                        source ->
                                                sources.contains(source)
                                                        ? probe.probeFrom(
                                                                source,
                                                                targets(nodes, source, primary))
                                                        : earlier.attempts().stream()
                                                                .filter(attempt ->
                                                                        attempt.from()
                                                                                .equals(source))
                                                                .toList()))
                        .flatMap(List::stream)
                        .toList());
    }

    /**
     * Returns the nodes that a source logs in to. Each source starts with a different node, so that
     * they do not all need a WAL sender on the same node at once.
     */
    private List<String> targets(List<String> nodes, String source, String primary) {
        List<String> targets = new ArrayList<>(nodes);
        Collections.rotate(targets, -nodes.indexOf(source));
        targets.removeIf(node ->
                node.equals(source)
                        || (spec.isRemote(node) && spec.isRemote(source))
                        || !(node.equals(primary) || spec.nodeOrThrow(node).promotable()));
        return targets;
    }

    /**
     * Compares the standbys with the primary, and checks the pools' reset, and the logins of their
     * clients on the primary.
     *
     * @param nodes the nodes that have just responded
     * @param notReady the nodes that earlier checks have found not ready
     * @param fromScratch whether an operation waits for the result, so that nothing cached may be
     *     used
     */
    Readiness findDifferences(
            Map<String, NodeProfile> nodes,
            String primary,
            Set<String> notReady,
            boolean fromScratch) {
        NodeProfile profile = nodes.get(primary);
        if (profile == null) {
            return Readiness.NO_PROBLEMS;
        }
        if (fromScratch) {
            usage.clear();
        }
        return new StandbyComparison(ManagedBy.PGBATON, spec, AllowedDifferences.of(spec), usage)
                .of(nodes, notReady)
                .and(new Readiness(refusedClients(primary, profile)))
                .and(new Readiness(PoolResets.findings(spec, pools.get())));
    }

    /**
     * Returns the roles that connect through each pool. If several vantages report the same role, a
     * report that includes an address is preferred.
     */
    private List<PoolClient> poolClients() {
        Map<String, PoolClient> clients = new TreeMap<>();
        for (PoolObserved seen : pools.get()) {
            boolean direct = spec.pool(seen.pool()).filter(pool -> pool.via() == null).isPresent();
            for (PoolObserved.Client client :
                    Objects.requireNonNullElse(seen.clients(), List.<PoolObserved.Client>of())) {
                clients.merge(
                        String.join("\n", seen.pool(), client.database(), client.user()),
                        new PoolClient(
                                seen.pool(),
                                client.database(),
                                client.user(),
                                direct ? parseAddress(client.address()) : null,
                                client.tls()),
                        (one, other) -> one.address() == null ? other : one);
            }
        }
        return List.copyOf(clients.values());
    }

    /** Parses an IP address. Returns null if there is none, as for a Unix socket. */
    private static @Nullable InetAddress parseAddress(@Nullable String text) {
        try {
            return text == null ? null : InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private List<ReadinessFinding> refusedClients(String primary, NodeProfile profile) {
        List<PoolClient> clients = poolClients();
        if (clients.isEmpty()) {
            return List.of();
        }
        Login login = Login.readOnly(spec.credentials().control(), ControlSession.DATABASE);
        try (Session session =
                dialer.connect(spec.nodeOrThrow(primary).address(), login, TIMEOUT)) {
            return new PoolClientAccess(spec, profile).read(session, TIMEOUT, primary, clients);
        } catch (NodeException e) {
            LOG.debugf(
                    "logins of pool clients not checked node=%s cause=%s", primary, e.getMessage());
            return List.of();
        }
    }
}

package io.pgbaton.monitor.adapter.pgpool;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Node;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.Addresses;
import io.pgbaton.connect.pcp.Backend;
import io.pgbaton.connect.pcp.KnownBackends;
import io.pgbaton.connect.pcp.Pcp;
import io.pgbaton.connect.pcp.PcpFailure;
import io.pgbaton.connect.pcp.PgpoolSettings;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.monitor.adapter.PoolObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks one pgpool-II: which node it uses as the primary, and which backends are attached. */
public final class PgpoolObserver implements PoolObserver {

    /**
     * The time limit for a PCP session. pgpool contacts every node before it responds, and waits
     * for those that are down.
     */
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(6);

    private final NodeAddress pcp;
    private final Role user;
    private final List<String> databases;
    private final List<Node> nodes;
    private final Supplier<Instant> wallClock;

    /**
     * Creates an observer without connecting.
     *
     * @param pcp the address at which PCP listens, named after the pool
     * @param user a user from pcp.conf
     * @param databases the cluster's databases, which pgpool routes to the same primary
     * @param nodes the cluster's nodes
     */
    public PgpoolObserver(
            NodeAddress pcp,
            Role user,
            List<String> databases,
            List<Node> nodes,
            Supplier<Instant> wallClock) {
        this.pcp = pcp;
        this.user = user;
        this.databases = databases;
        this.nodes = nodes;
        this.wallClock = wallClock;
    }

    @Override
    public PoolObserved check(String cluster, String vantage) {
        try (Pcp talk = Pcp.open(pcp, user, SESSION_TIMEOUT)) {
            return seen(cluster, vantage, talk.settings(), talk.primary());
        } catch (PcpFailure e) {
            return observed(
                    cluster, vantage, false, Map.of(), List.of(), e.getMessage(), List.of());
        }
    }

    private PoolObserved seen(
            String cluster, String vantage, PgpoolSettings settings, OptionalInt primary) {
        List<Backend> backends = settings.backends();
        KnownBackends known = new KnownBackends(nodes, backends, pcp.host(), new Addresses());
        Map<String, String> targets = new TreeMap<>();
        backends.stream()
                .filter(backend -> backend.id() == primary.orElse(-1))
                .map(backend -> known.node(backend).map(Node::endpoint).orElse(backend.endpoint()))
                .forEach(to -> databases.forEach(database -> targets.put(database, to)));
        List<String> used =
                backends.stream().filter(Backend::attached).map(Backend::endpoint).toList();
        List<String> remarks = new ArrayList<>();
        settings.unmanageableReason().ifPresent(remarks::add);
        remarks.addAll(known.problems());
        return observed(cluster, vantage, true, targets, used, null, remarks);
    }

    private PoolObserved observed(
            String cluster,
            String vantage,
            boolean reachable,
            Map<String, String> targets,
            List<String> used,
            @Nullable String detail,
            List<String> remarks) {
        return new PoolObserved(
                cluster,
                vantage,
                pcp.node(),
                wallClock.get(),
                reachable,
                List.of(),
                targets,
                used,
                null,
                detail,
                remarks.isEmpty() ? null : remarks,
                null,
                null,
                null,
                null);
    }

    /** Does nothing, because no connection stays open between checks. */
    @Override
    public void close() {}
}

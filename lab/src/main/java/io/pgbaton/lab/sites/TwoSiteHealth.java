package io.pgbaton.lab.sites;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Checks that a two-site cluster is fully healthy. Both etcds must have the same epoch and primary,
 * and only that primary may accept writes. The voters must be exactly the other nodes at its site.
 * All other nodes must stream from it through that epoch's slots, and both pools must route to it.
 */
record TwoSiteHealth(SitesCluster cluster) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration INTERVAL = Duration.ofMillis(250);

    void await() {
        AtomicReference<String> last = new AtomicReference<>("");
        Await.until(
                () -> "a healthy cluster: " + last.get(),
                TIMEOUT,
                INTERVAL,
                () -> {
                    Optional<String> lack = unmetCondition();
                    lack.ifPresent(last::set);
                    return lack.isEmpty();
                });
    }

    /** Returns the first unmet condition, or empty if the cluster is fully healthy. */
    private Optional<String> unmetCondition() {
        Key<Topology> key = Key.topology(LabClusterFile.CLUSTER);
        Topology atA = cluster.etcd(Site.A).get(key).orElse(null);
        Topology atB = cluster.etcd(Site.B).get(key).orElse(null);
        if (atA == null
                || atB == null
                || !atA.epoch().equals(atB.epoch())
                || !atA.primary().equals(atB.primary())) {
            return Optional.of("site a has %s, site b has %s".formatted(atA, atB));
        }
        Topology topology = Site.A.has(atA.primary()) ? atA : atB;
        return ofRule(topology).or(() -> ofNodes(topology)).or(() -> ofPools(topology));
    }

    private static Optional<String> ofRule(Topology topology) {
        Set<String> near = new TreeSet<>(Site.of(topology.primary()).nodes());
        near.remove(topology.primary());
        return topology.pending() == null && topology.voters().equals(near)
                ? Optional.empty()
                : Optional.of("the voters should be %s in %s".formatted(near, topology));
    }

    private Optional<String> ofNodes(Topology topology) {
        Lab lab = cluster.lab();
        ClusterInspector inspector = new ClusterInspector(lab.nodes());
        List<String> writable = inspector.writable().stream().map(PostgresServer::name).toList();
        if (!writable.equals(List.of(topology.primary()))) {
            return Optional.of(
                    "%s are writable, but the primary is %s"
                            .formatted(writable, topology.primary()));
        }
        return lab.plan().nodeNames().stream()
                .filter(node -> !node.equals(topology.primary()))
                .map(node -> SlotNames.of(topology.epoch(), node))
                .filter(slot -> !inspector.streamsThrough(lab.node(topology.primary()), slot))
                .findFirst()
                .map(slot ->
                        "no standby streams from %s through slot %s"
                                .formatted(topology.primary(), slot));
    }

    private Optional<String> ofPools(Topology topology) {
        return Stream.of(Site.values())
                .map(site -> "rw-%s routes to %s".formatted(site.label(), behindPool(site)))
                .filter(found -> !found.endsWith(" routes to " + topology.primary()))
                .findFirst();
    }

    private String behindPool(Site site) {
        Properties impatient = new Properties();
        impatient.setProperty("socketTimeout", "2");
        try (Connection client = cluster.lab().sites().pgbouncer(site).connect(impatient);
                Statement statement = client.createStatement();
                ResultSet row = statement.executeQuery("SHOW cluster_name")) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            return "no server (" + e.getMessage() + ")";
        }
    }
}

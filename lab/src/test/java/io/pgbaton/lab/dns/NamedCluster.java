package io.pgbaton.lab.dns;

import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.LabNames;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;

/** Helper methods for the DNS tests, for a lab whose servers are declared by host name. */
record NamedCluster(AdoptedLab cluster) {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * Waits until an IP address is recorded for each pair of nodes, and the standbys connect to the
     * primary at the recorded address.
     */
    void awaitRoutes() {
        cluster.lab().nodes().forEach(node -> awaitRoutesTo(node.name(), node.address()));
        String primary = cluster.topology().primary();
        awaitFollowedAt(primary, cluster.lab().node(primary).address());
    }

    /**
     * Waits until {@code address} is recorded as every other node's route to {@code target}, and is
     * in the pools' hosts file.
     */
    void awaitRoutesTo(String target, String address) {
        Await.until(
                () -> "routes to %s at %s: %s".formatted(target, address, identities().routes()),
                TIMEOUT,
                Duration.ofMillis(100),
                () ->
                        cluster.lab().plan().nodeNames().stream()
                                .allMatch(source ->
                                        source.equals(target)
                                                || address.equals(
                                                        identities().address(source, target))));
        Await.until(
                "the pools' hosts file to have " + address,
                TIMEOUT,
                () -> poolHosts().contains(address + " " + LabNames.of(target)));
    }

    /** Waits until the standbys and the pools reach the primary at an address. */
    void awaitFollowedAt(String primary, String address) {
        Lab lab = cluster.lab();
        for (String standby : lab.plan().nodeNames()) {
            Await.until(
                    standby + " to use hostaddr " + address,
                    TIMEOUT,
                    () -> standby.equals(primary) || streamsFrom(standby, address));
        }
        awaitRoutesTo(primary, address);
    }

    boolean streamsFrom(String standby, String address) {
        try (Connection connection = cluster.lab().node(standby).connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery(
                                "SELECT conninfo FROM pg_stat_wal_receiver WHERE status = 'streaming'")) {
            return row.next() && row.getString(1).contains("hostaddr=" + address + " ");
        } catch (SQLException e) {
            // An old primary is down while it is rewound.
            return false;
        }
    }

    String poolHosts() {
        return Commands.run("cat", cluster.lab().names().poolHosts().toString());
    }

    void awaitPrimaryOtherThan(String old) {
        Await.until("a failover", TIMEOUT, () -> !cluster.topology().primary().equals(old));
    }

    Identities identities() {
        return cluster.etcd()
                .get(Key.identities(LabClusterFile.CLUSTER))
                .orElse(new Identities(null, Map.of()));
    }
}

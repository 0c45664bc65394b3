package io.pgbaton.lab.cluster;

import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.node.FileSettings;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** Checks the copies of the topology with which the nodes start while etcd is down. */
public final class StoredTopologies {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private StoredTopologies() {}

    /** Waits until every node has the topology of the sealed epoch. */
    public static void await(Lab lab) {
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        Await.until(
                "the decider to store the topology on every node",
                TIMEOUT,
                Duration.ofMillis(200),
                () ->
                        etcd.get(Key.topology(LabClusterFile.CLUSTER))
                                .filter(current ->
                                        lab.nodes().stream().allMatch(node -> has(node, current)))
                                .isPresent());
    }

    private static boolean has(PostgresServer node, Topology current) {
        try (Connection connection = node.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(FileSettings.query(LocalTopology.SETTING))) {
            if (!row.next()) {
                return false;
            }
            LocalTopology stored = Json.read(row.getString(1), LocalTopology.class);
            return stored.epoch().equals(current.epoch())
                    && stored.nodes().values().stream()
                            .noneMatch(address -> address.socket().isEmpty());
        } catch (SQLException e) {
            return false;
        }
    }
}

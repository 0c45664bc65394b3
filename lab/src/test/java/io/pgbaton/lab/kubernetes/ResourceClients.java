package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Runs the clients of lab/kubernetes/clients.yaml against a resource named orders. */
record ResourceClients(ResourceCluster cluster) {

    void start() throws IOException {
        cluster.apply(
                Files.readString(Path.of("kubernetes/clients.yaml"))
                        .replace(
                                "name: pgbaton-passwords, key: app",
                                "name: orders-app, key: password")
                        .replace("pgbaton-pgbouncer", "orders-app"));
        cluster.kubectl().run("rollout", "status", "daemonset/clients", Kubectl.TIMEOUT);
        logs().awaitWrites(logs().pods());
    }

    void assertUnharmedSince(Instant began) {
        logs().awaitWrites(logs().pods());
        assertThat(logs().failedSince(began)).isEmpty();
        assertNothingLost();
    }

    void assertNothingLost() {
        List<String> acknowledged =
                logs().writes(logs().pods()).stream()
                        .filter(Clients.Write::acknowledged)
                        .map(Clients.Write::detail)
                        .toList();
        assertThat(Set.copyOf(cluster.sql("select id from kept")).containsAll(acknowledged))
                .as("all acknowledged writes exist")
                .isTrue();
    }

    void stop() {
        cluster.kubectl().run("delete", "daemonset", "clients");
    }

    Clients logs() {
        return new Clients(cluster.kubectl());
    }
}

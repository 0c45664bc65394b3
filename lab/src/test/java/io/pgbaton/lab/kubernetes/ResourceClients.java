package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Runs the clients of lab/kubernetes/clients.yaml against a resource named orders. */
record ResourceClients(ResourceCluster cluster) {

    void start() {
        cluster.apply(Clients.manifest());
        logs().awaitStart();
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

package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoredSpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunByPatroniTest {

    private static final String YAML =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: patroni
              credentials: { monitor: { user: m, passwordFile: /run/m } }
            """;

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aClusterThatPatroniRuns() {
        console.store.put(Key.file("orders"), new StoredSpec(YAML, "ann", CommandConsole.NOW));
    }

    @Test
    void shouldNameTheToolThatRestartsPatroniNodes() {
        // When
        int exit = console.run("restart");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("orders is managed by Patroni", "patronictl restart");
    }

    @Test
    void shouldPointToPatronictlForAFailover() {
        // When
        int exit = console.run("failover", "--force", "--reason", "a test");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("use patronictl failover");
    }
}

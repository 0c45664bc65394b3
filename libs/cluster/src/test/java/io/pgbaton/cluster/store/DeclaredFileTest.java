package io.pgbaton.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.UnknownEngine;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeclaredFileTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    private static final String PLAIN =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: streaming
              nodes:   # two of them
                - { name: pg1, host: 10.0.0.1 }
                - { name: pg2, host: 10.0.0.2 }
              credentials:
                control: { user: c, passwordFile: /run/c }
                monitor: { user: m, passwordFile: /run/m }
                replication: { user: r, passFile: /run/r }
            """;

    private static final String WHOLE = PLAIN + "  parameters: { jit: off }\n";

    private final MemoryStore store = new MemoryStore();

    @Test
    void shouldBeStoredUnderTheKeySpec() {
        // When
        apply(PLAIN);

        // Then
        assertThat(store.get(Key.spec("orders")).map(v -> v.value().yaml())).contains(PLAIN);
        assertThat(store.get(Key.file("orders"))).isEmpty();
    }

    @Test
    void shouldPreferTheWholeFileToAReducedCopyThatWasStoredWithIt() {
        // When
        storeWithReducedCopy();

        // Then
        assertThat(DeclaredFile.of(store, "orders").current().map(StoredSpec::yaml))
                .contains(WHOLE);
    }

    @Test
    void shouldUseTheKeyThatWasWrittenLast() {
        // Given
        storeWithReducedCopy();

        // When
        store.put(Key.spec("orders"), new StoredSpec(PLAIN, "bob", NOON));

        // Then
        assertThat(DeclaredFile.of(store, "orders").current().map(StoredSpec::author))
                .contains("bob");
    }

    @Test
    void shouldReplaceAFileAndItsReducedCopyWithOneKey() {
        // Given
        storeWithReducedCopy();
        String next = WHOLE.replace("off", "on");

        // When
        apply(next);

        // Then
        assertThat(store.get(Key.spec("orders")).map(v -> v.value().yaml())).contains(next);
        assertThat(store.get(Key.file("orders"))).isEmpty();
    }

    @Test
    void shouldIgnoreWhatALaterVersionDeclares() {
        // Given
        String later =
                PLAIN
                        + """
                          telemetry: { to: somewhere }
                          pools:
                            - { name: new, type: hologram, beam: 7 }
                        """;
        store.put(Key.spec("orders"), new StoredSpec(later, "ann", NOON));

        // When
        ClusterSpec read = DeclaredFile.of(store, "orders").read().orElseThrow();

        // Then
        assertThat(read).isEqualTo(ClusterSpecReader.read(PLAIN, "plain"));
    }

    @Test
    void shouldLeaveAClusterWithAnUnknownEngineAlone() {
        // Given
        String later = PLAIN.replace("engine: streaming", "engine: quantum");
        store.put(Key.spec("orders"), new StoredSpec(later, "ann", NOON));

        // When, Then
        assertThatThrownBy(() -> DeclaredFile.of(store, "orders").read())
                .isInstanceOf(UnknownEngine.class)
                .hasMessageContaining("orders uses the engine quantum");
    }

    private void storeWithReducedCopy() {
        store.commit(
                null,
                List.of(
                        Change.create(Key.file("orders"), new StoredSpec(WHOLE, "ann", NOON)),
                        Change.create(Key.spec("orders"), new StoredSpec(PLAIN, "ann", NOON))));
    }

    private void apply(String yaml) {
        ClusterSpec read = ClusterSpecReader.read(yaml, "cluster.yaml");
        store.commit(
                null,
                DeclaredFile.of(store, "orders")
                        .changesToReplaceWith(new StoredSpec(yaml, "ann", NOON), read));
    }
}

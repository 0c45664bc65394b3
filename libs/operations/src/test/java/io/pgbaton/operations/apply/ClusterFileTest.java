package io.pgbaton.operations.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.audit.Requester;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests applying a changed cluster file to an adopted cluster, as a service would. */
class ClusterFileTest {

    static final String YAML =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: streaming
              nodes:
                - { name: pg1, host: 127.0.0.11 }
                - { name: pg2, host: 127.0.0.12 }
                - { name: pg3, host: 127.0.0.13 }
              credentials:
                control: { user: pgbaton, passwordFile: /run/secrets/control }
                monitor: { user: pgbaton_monitor, passwordFile: /run/secrets/monitor }
                replication: { user: pgbaton_repl, passFile: /etc/pgbaton/pgpass }
            """;

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    private final MemoryStore store = new MemoryStore();

    @BeforeEach
    void anAdoptedCluster() {
        QuorumRule rule =
                new QuorumRule(Epoch.FIRST, "pg1", new TreeSet<>(List.of("pg2", "pg3")), 1);
        store.commit(
                null,
                List.of(
                        Change.create(Key.spec("orders"), new StoredSpec(YAML, "ann", NOON)),
                        Change.create(
                                Key.topology("orders"),
                                new Topology(Epoch.FIRST, "pg1", rule, null, 1, NOON, "adopted"))));
    }

    @Test
    void shouldStoreAFileThatPassesAllChecks() {
        // Given
        String moved = YAML.replace("127.0.0.13", "127.0.0.14");

        // When
        Admitted admitted = admitted(moved);

        // Then
        assertThat(admitted.adopted()).isTrue();
        assertThat(admitted.changes())
                .containsExactly("~ nodes.pg3.host: 127.0.0.13 -> 127.0.0.14");
        assertThat(admitted.store(Requester.selfDeclared("bob", null), NOON)).isPresent();
        assertThat(store.get(Key.spec("orders")).orElseThrow().value())
                .isEqualTo(new StoredSpec(moved, "bob", NOON));
    }

    @Test
    void I3_shouldRefuseAFileWithoutTheNodesThatARecoveryNeeds() {
        // Given
        String without = YAML.replaceAll(" *- \\{ name: pg1,.*\\n", "");

        // When
        Checked checked = ClusterFile.read(without, "a test").check(store, null);

        // Then
        assertThat(checked)
                .isEqualTo(
                        new Refused(
                                "cluster orders is left as it is, because the file removes nodes that are still needed:",
                                List.of(
                                        "pg1 is the primary in epoch 1; it can be removed only after a switchover or failover")));
    }

    @Test
    void shouldNotOverwriteAConcurrentlyStoredFile() {
        // Given
        Admitted ours = admitted(YAML.replace("127.0.0.13", "127.0.0.14"));
        admitted(YAML.replace("127.0.0.13", "127.0.0.15"))
                .store(Requester.selfDeclared("bob", null), NOON);

        // When
        boolean stored = ours.store(Requester.selfDeclared("ann", null), NOON).isPresent();

        // Then
        assertThat(stored).isFalse();
        assertThat(store.get(Key.spec("orders")).orElseThrow().value().author()).isEqualTo("bob");
    }

    private Admitted admitted(String yaml) {
        if (ClusterFile.read(yaml, "a test").check(store, null) instanceof Admitted admitted) {
            return admitted;
        }
        throw new AssertionError("refused: " + yaml);
    }
}

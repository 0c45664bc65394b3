package io.pgbaton.operations.removal;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.audit.Requester;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterSuspensionTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Requester OPERATOR = Requester.selfDeclared("operator", null);
    private static final Key<Topology> TOPOLOGY = Key.topology("orders");

    private final MemoryStore store = new MemoryStore();
    private final ClusterSuspension suspension = new ClusterSuspension(store, "orders");

    @BeforeEach
    void declare() {
        store.put(
                        Key.file("orders"),
                        new StoredSpec(ClusterFiles.text(3, "pg%d", "db%d", ""), "ann", NOW))
                .put(TOPOLOGY, NodeReportTest.TOPOLOGY)
                .put(
                        Key.recovery("orders"),
                        Journal.begin(new Epoch(3), 7, Journal.Kind.FAILOVER, "pg1", "dead", NOW))
                .put(Key.topology("orders2"), NodeReportTest.TOPOLOGY);
    }

    @Test
    void shouldLeaveTheTopologyUntilTheDeciderHasGone() {
        // Given
        store.put(Key.decider("orders"), new Member("c1", "c1:8082", NOW));

        // When, Then
        assertThat(List.of(suspension.advance(OPERATOR, NOW), suspension.advance(OPERATOR, NOW)))
                .containsOnly(false);
        assertThat(DeclaredFile.of(store, "orders").current()).isEmpty();
        assertThat(store.get(TOPOLOGY)).isPresent();
        store.delete(Key.decider("orders"));
        assertThat(suspension.advance(OPERATOR, NOW)).isTrue();
        assertThat(store.get(TOPOLOGY)).isEmpty();
    }

    @Test
    void shouldResumeWithTheTopologyAndAnOpenJournalAfterRepeatedSteps() {
        // Given
        suspend();
        suspension.advance(OPERATOR, NOW);

        // When
        assertThat(List.of(suspension.resume(), suspension.resume())).containsOnly(true);

        // Then
        assertThat(suspension.find()).isEmpty();
        assertThat(store.get(TOPOLOGY).orElseThrow().value()).isEqualTo(NodeReportTest.TOPOLOGY);
        assertThat(store.get(Key.recovery("orders"))).isPresent();
    }

    @Test
    void shouldDiscardOnlyASuspendedCluster() {
        // When, Then
        suspension.discard();
        assertThat(store.get(TOPOLOGY)).isPresent();
        suspend();
        assertThat(suspension.discard()).isTrue();
        assertThat(store.list(Key.clustersPrefix()).entries())
                .extracting(Store.RawEntry::path)
                .containsExactly(Key.topology("orders2").path());
    }

    private void suspend() {
        assertThat(List.of(suspension.advance(OPERATOR, NOW), suspension.advance(OPERATOR, NOW)))
                .containsExactly(false, true);
    }
}

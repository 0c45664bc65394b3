package io.pgbaton.coordinator.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdDataLossMarkerTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final MemoryStore store = new MemoryStore();
    private final EtcdDataLossMarker copies =
            new EtcdDataLossMarker(store, "coordinator-1", Clock.fixed(NOW, ZoneOffset.UTC));

    /**
     * A topology with a later epoch is newer than the one that this process knew, regardless of
     * etcd's revisions.
     */
    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "3, false"})
    void shouldMarkATopologyThatIsNotNewerThanTheKnownOne(int found, boolean marked) {
        // Given
        store.put(Key.topology("orders"), topology(found));

        // When
        copies.mark(known(2));

        // Then
        assertThat(store.get(Key.putBack("orders")).isPresent()).isEqualTo(marked);
    }

    @Test
    void shouldReportThatAnEmptyEtcdHasLostACluster() {
        // When
        copies.mark(known(2));

        // Then
        assertThat(store.get(Key.putBack("orders"))).isEmpty();
        assertThat(store.get(Key.alert("orders", "etcd-lost", "orders")))
                .hasValueSatisfying(alert ->
                        assertThat(alert.value().text())
                                .startsWith(
                                        "etcd has lost all data for cluster orders, whose primary"
                                                + " was pg1 in epoch 2"));
    }

    private static ClusterView known(int epoch) {
        return new ClusterView(
                "orders",
                500,
                null,
                null,
                null,
                new Versioned<>(topology(epoch), 1, 400),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    private static Topology topology(int epoch) {
        QuorumRule rule = new QuorumRule(new Epoch(epoch), "pg1", new TreeSet<>(List.of("pg2")), 1);
        return new Topology(new Epoch(epoch), "pg1", rule, null, 1, NOW, "adopted");
    }
}

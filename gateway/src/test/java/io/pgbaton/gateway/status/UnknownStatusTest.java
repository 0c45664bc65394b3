package io.pgbaton.gateway.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.util.RawValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.Headline;
import io.pgbaton.operations.status.HealthProblems;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UnknownStatusTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final FiringAlert POOL_DOWN =
            new FiringAlert("rw", "pool-down", "warning", "rw is down", "refusals.md", NOW);

    private final MemoryStore store = new MemoryStore();
    private final EtcdMirror mirror = new EtcdMirror(store);
    private final StatusBoard board = new StatusBoard(mirror, addresses -> Map.of(), Instant::now);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ClusterMetrics metrics =
            new ClusterMetrics(meters, mirror.view(), board::statuses, mirror::isReachable);

    @BeforeEach
    void declareTwoClusters() {
        for (String cluster : List.of("billing", "orders")) {
            String yaml = ClusterFiles.text(2, "pg%d", "pg%d", "").replace("orders", cluster);
            store.put(Key.spec(cluster), new StoredSpec(yaml, "ann", NOW));
        }
        store.put(Key.alert("orders", "pool-down", "rw"), POOL_DOWN);
        mirror.start();
        await().pollDelay(Duration.ZERO).until(mirror::isReachable);
    }

    @AfterEach
    void close() {
        metrics.close();
        mirror.close();
    }

    static Stream<Arguments> invalidValues() {
        return Stream.of(
                        Key.rejoinsPrefix("orders") + "pg1",
                        Key.poolsPrefix("orders") + "rw",
                        Key.switchover("orders").path(),
                        Key.alert("orders", "backup-failed", "orders").path(),
                        BackupKeys.run("orders", RunKind.BACKUP).path())
                .flatMap(path ->
                        Stream.of("not JSON", "", "null", "{}")
                                .map(json -> Arguments.of(path, json)));
    }

    @ParameterizedTest
    @MethodSource("invalidValues")
    void shouldShowOnlyTheAffectedClusterAsUnknown(String path, String json) {
        // Given
        metrics.update();

        // When
        write(path, json);
        List<ClusterStatus> all = board.statuses();
        metrics.update();

        // Then
        assertThat(all).extracting(ClusterStatus::cluster).containsExactly("billing", "orders");
        assertThat(all.getFirst().alerts()).isEmpty();
        assertThat(all.getFirst().nodes()).hasSize(2);
        Headline headline = Headline.of(all.getLast());
        assertThat(headline.tone()).isEqualTo(Headline.Tone.TROUBLE);
        assertThat(headline.text()).startsWith("The status of orders is unknown").contains(path);
        assertThat(HealthProblems.of(all.getLast())).anyMatch(line -> line.contains(path));
        assertThat(meters.find("pgbaton.node.up").tag("cluster", "billing").gauges()).hasSize(2);
        assertThat(meters.getMeters())
                .filteredOn(meter -> "orders".equals(meter.getId().getTag("cluster")))
                .extracting(meter -> meter.getId().getTag("alert"))
                .containsExactlyInAnyOrder("status-unknown", "pool-down");
    }

    @Test
    void shouldKeepTheSameAlertUntilTheValueIsRemoved() {
        // Given
        write(Key.recovery("orders").path(), "not JSON");
        Map<String, FiringAlert> first = board.unknownStatusAlerts();
        assertThat(board.unknownStatusAlerts()).hasSize(1).isEqualTo(first);
        assertThat(board.recovery("orders")).isNull();

        // When
        store.delete(Key.recovery("orders"));

        // Then
        await().until(() -> board.unknownStatusAlerts().isEmpty());
        assertThat(board.status("orders").orElseThrow().alerts()).containsExactly(POOL_DOWN);
    }

    private void write(String path, String json) {
        store.put(new Key<>(path, RawValue.class), new RawValue(json));
        await().pollDelay(Duration.ZERO).until(() -> !mirror.entriesWithPrefix(path).isEmpty());
    }
}

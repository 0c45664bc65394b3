package io.pgbaton.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.util.RawValue;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.gateway.status.StatusBoard;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SenderElectionTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final FiringAlert POOL_DOWN =
            new FiringAlert("rw", "pool-down", "warning", "rw is down", "refusals.md", NOW);

    private final MemoryStore store = new MemoryStore();
    private final EtcdMirror mirror = new EtcdMirror(store);
    private final StatusBoard board = new StatusBoard(mirror, addresses -> Map.of(), Instant::now);
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final SenderElection sender =
            new SenderElection(
                    store,
                    mirror,
                    board::unknownStatusAlerts,
                    (receiver, message) -> {
                        sent.add((message.over() ? "resolved " : "firing ") + message.path());
                        return new Post.Answer.Accepted();
                    },
                    Instant::now,
                    "g1",
                    "127.0.0.1:1");

    @BeforeEach
    void startSending() {
        store.put(
                ReceiverKeys.declared("on-call"),
                new StoredSpec(
                        """
                        apiVersion: pgbaton.io/v1
                        kind: Receiver
                        metadata: { name: on-call }
                        spec: { format: slack, urlFile: /nowhere/url }
                        """,
                        "a test",
                        NOW));
        mirror.onChange(Key.alertsPrefix(), sender::signalChange);
        for (String cluster : List.of("billing", "orders")) {
            String yaml = ClusterFiles.text(2, "pg%d", "pg%d", "").replace("orders", cluster);
            store.put(Key.spec(cluster), new StoredSpec(yaml, "ann", NOW));
        }
        store.put(Key.alert("orders", "pool-down", "rw"), POOL_DOWN);
        mirror.start();
        await().pollDelay(Duration.ZERO).until(mirror::isReachable);
        sender.start();
    }

    @AfterEach
    void close() {
        sender.close();
        mirror.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"not JSON", "null", "{}"})
    void shouldReportAnInvalidAlertWithoutResolvingItOrBlockingOthers(String json) {
        // Given
        Key<FiringAlert> key = Key.alert("orders", "pool-down", "rw");
        await().until(() -> sent.size() == 1);

        // When
        store.put(new Key<>(key.path(), RawValue.class), new RawValue(json));
        store.put(Key.alert("billing", "pool-down", "rw"), POOL_DOWN);
        await().until(() -> sent.size() >= 3);
        store.put(key, POOL_DOWN);
        await().until(() -> sent.size() >= 4);

        // Then
        assertThat(sent)
                .containsExactlyInAnyOrder(
                        "firing orders/pool-down/rw",
                        "firing billing/pool-down/rw",
                        "firing orders/status-unknown/orders",
                        "resolved orders/status-unknown/orders");
    }
}

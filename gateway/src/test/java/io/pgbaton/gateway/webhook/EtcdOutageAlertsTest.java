package io.pgbaton.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoreMember;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.gateway.domain.Message;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the alerts about etcd itself. etcd cannot store them, so the gateway sends them from its
 * cached state.
 */
class EtcdOutageAlertsTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final MemoryStore store = new MemoryStore();
    private final EtcdMirror mirror = new EtcdMirror(store);
    private final List<Message> reported = new CopyOnWriteArrayList<>();
    private volatile Instant now = NOW;
    private final EtcdOutageAlerts alarm =
            new EtcdOutageAlerts(
                    mirror,
                    (receiver, message) -> {
                        reported.add(message);
                        return new Post.Answer.Accepted();
                    },
                    () -> now);

    @AfterEach
    void close() {
        alarm.close();
        mirror.close();
    }

    @Test
    void shouldAlertOnceThatEtcdIsFullUntilItIsResolved() {
        // Given
        begin("streaming");

        // When
        store.members(List.of(new StoreMember("etcd1:2379", 100, 100, false, true, false)));
        lookFor(30);

        // Then
        await().until(() -> reported.size() == 1);
        assertThat(reported.getFirst().alert().alert()).isEqualTo("etcd-full");
        store.members(List.of(new StoreMember("etcd1:2379", 10, 100, false, false, false)));
        lookFor(30);
        await().until(() -> reported.size() == 2);
        assertThat(reported.getLast().over()).isTrue();
    }

    /** Patroni demotes the primary when it cannot reach etcd, which stops writes. */
    @Test
    void shouldReportThatPatroniStopsWritesWithoutEtcd() {
        // Given
        begin("patroni");

        // When
        store.away(true);
        await().until(() -> !mirror.isReachable());
        lookFor(30);

        // Then
        await().until(() -> reported.size() == 1);
        assertThat(reported.getFirst().alert().text())
                .contains("Meanwhile Patroni blocks all writes to orders");
    }

    /** The coordinators keep running, and store alerts for a cluster whose file etcd has lost. */
    @Test
    void shouldNotifyRememberedReceiversOfWhatEtcdHasLost() {
        // Given
        begin("streaming");

        // When
        store.delete(Key.file("orders"));
        store.delete(ReceiverKeys.declared("on-call"));
        store.put(Key.decider("orders"), new Member("c1", "c1:8082", NOW));
        store.put(
                Key.alert("orders", "etcd-lost", "orders"),
                new FiringAlert("orders", "etcd-lost", "critical", "lost", "refusals.md", NOW));
        await().until(() -> mirror.entriesWithPrefix(Key.alertsPrefix()).size() == 1);
        lookFor(1);

        // Then
        await().until(() -> reported.size() == 1);
        assertThat(reported.getFirst().alert().alert()).isEqualTo("etcd-lost");

        // When
        declare("streaming");
        await().until(() -> !mirror.entriesWithPrefix(Key.file("orders").path()).isEmpty());
        lookFor(1);
        store.delete(Key.alert("orders", "etcd-lost", "orders"));
        await().until(() -> mirror.entriesWithPrefix(Key.alertsPrefix()).isEmpty());
        alarm.check();

        // Then
        await().until(() -> reported.size() == 2);
        assertThat(reported.getLast().over()).isTrue();
    }

    private void begin(String engine) {
        declare(engine);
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
        mirror.start();
        await().until(mirror::isReachable);
        alarm.check();
    }

    private void declare(String engine) {
        store.put(
                Key.file("orders"),
                new StoredSpec(
                        """
                        apiVersion: pgbaton.io/v1
                        kind: Cluster
                        metadata: { name: orders }
                        spec:
                          engine: %s
                          credentials: { monitor: { user: m, passwordFile: /nowhere/m } }
                        """
                                .formatted(engine),
                        "a test",
                        NOW));
    }

    private void lookFor(int seconds) {
        for (int second = 0; second <= seconds; second++) {
            alarm.check();
            now = now.plus(Duration.ofSeconds(1));
        }
    }
}

package io.pgbaton.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.operations.mirror.EtcdMirror;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeciderWatchTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final MemoryStore store = new MemoryStore();
    private final EtcdMirror mirror = new EtcdMirror(store);
    private Instant now = NOW;
    private final DeciderWatch watch = new DeciderWatch(store, mirror, null, () -> now);

    @AfterEach
    void close() {
        watch.close();
        mirror.close();
    }

    @Test
    void shouldAlertAfterAWhileWithoutADeciderUntilOneIsElected() {
        // Given
        begin("orders");
        store.delete(Key.decider("orders"));
        await().until(() -> mirror.entriesWithPrefix(Key.decider("orders").path()).isEmpty());

        // When
        lookFor(30);

        // Then
        await().until(() -> alerts() == 1);
        decides("orders");
        lookFor(1);
        await().until(() -> alerts() == 0);
    }

    /** A new decider is elected within seconds, which must not raise the alert. */
    @Test
    void shouldTolerateAChangeOfDecider() {
        // Given
        begin("orders");

        // When
        for (int times = 0; times < 5; times++) {
            store.delete(Key.decider("orders"));
            await().until(() -> mirror.entriesWithPrefix(Key.decider("orders").path()).isEmpty());
            lookFor(10);
            decides("orders");
            lookFor(10);
        }

        // Then
        assertThat(alerts()).isZero();
    }

    private void begin(String cluster) {
        store.put(new Key<>(Key.topology(cluster).path(), String.class), "adopted");
        decides(cluster);
        mirror.start();
        await().until(mirror::isReachable);
    }

    private void decides(String cluster) {
        store.put(Key.decider(cluster), new Member("c1", "c1:8082", NOW));
        await().until(() ->
                !mirror.loaded()
                        || !mirror.entriesWithPrefix(Key.decider(cluster).path()).isEmpty());
    }

    private void lookFor(int seconds) {
        for (int second = 0; second <= seconds; second++) {
            watch.check();
            now = now.plus(Duration.ofSeconds(1));
        }
    }

    private int alerts() {
        return store.list(Key.alertsPrefix()).entries().size();
    }
}

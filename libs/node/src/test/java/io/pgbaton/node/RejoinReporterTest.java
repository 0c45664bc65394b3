package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RejoinReporterTest {

    private static final Key<RejoinProgress> KEY = Key.rejoining("orders", "pg3");

    private final MemoryStore store = new MemoryStore();
    private final AtomicReference<RejoinProgress> progress =
            new AtomicReference<>(new RejoinProgress("cloning", 10));

    @Test
    void shouldPublishTheProgressUntilTheWorkEnds() {
        // When
        try (RejoinReporter _ = new RejoinReporter(store, KEY, progress::get)) {
            await().until(() -> store.value(KEY) != null);
            assertThat(store.value(KEY)).isEqualTo(progress.get());
            progress.set(new RejoinProgress("cloning", 20));

            // Then
            await().untilAsserted(() -> assertThat(store.value(KEY)).isEqualTo(progress.get()));
        }
        await().untilAsserted(() -> assertThat(store.get(KEY)).isEmpty());
    }
}

package io.pgbaton.operations.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Store;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EtcdMirrorTest {

    private static final Key<String> ALERT = key("alerts/orders/a");
    private static final Key<String> RECEIVER = key("receivers/ops");

    private final MemoryStore store = new MemoryStore();
    private final EtcdMirror mirror = new EtcdMirror(store);

    @AfterEach
    void close() {
        mirror.close();
    }

    @Test
    void shouldNotifyOnlyListenersOfTheChangedPrefix() {
        // Given
        AtomicInteger alerts = new AtomicInteger();
        AtomicInteger all = new AtomicInteger();
        mirror.onChange(Key.alertsPrefix(), alerts::incrementAndGet);
        mirror.onChange(Key.ROOT, all::incrementAndGet);
        mirror.start();
        await().until(() -> mirror.isReachable() && all.get() == 1);
        int before = alerts.get();

        // When
        store.put(RECEIVER, "a");
        store.put(ALERT, "b");

        // Then
        assertThat(alerts).hasValue(before + 1);
        assertThat(all).hasValue(3);
        assertThat(mirror.entriesWithPrefix(Key.alertsPrefix()))
                .extracting(Store.RawEntry::path)
                .containsExactly(ALERT.path());
    }

    @Test
    void shouldNotifyAllListenersIfEtcdIsUnreachableAndServeCachedData() {
        // Given
        store.put(ALERT, "a");
        AtomicInteger reported = new AtomicInteger();
        mirror.onChange(key("nothing").path(), reported::incrementAndGet);
        mirror.start();
        await().until(() -> mirror.isReachable() && reported.get() == 1);

        // When
        store.away(true);

        // Then
        await().until(() -> reported.get() == 2);
        assertThat(mirror.isReachable()).isFalse();
        assertThat(mirror.view().get(ALERT)).isPresent();
    }

    private static Key<String> key(String name) {
        return new Key<>(Key.ROOT + name, String.class);
    }
}

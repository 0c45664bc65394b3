package io.pgbaton.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Store.KeyChange;
import io.pgbaton.cluster.store.Store.RawEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EtcdCacheTest {

    private static final Duration LONG = Duration.ofHours(1);
    private static final Key<String> A = key("a");
    private static final Key<String> B = key("b");

    private final MemoryStore store = new MemoryStore();
    private final Heard heard = new Heard();
    private final EtcdCache etcdCache = new EtcdCache(store, "/test/", heard);

    @AfterEach
    void close() {
        etcdCache.close();
    }

    @Test
    void shouldDeliverTheExistingKeysAndThenEachChange() {
        // Given
        store.put(A, "1").put(key("/other", "x"), "no");

        // When
        etcdCache.startSyncing(LONG);
        await().until(etcdCache::isReachable);
        store.put(B, "1");
        store.delete(A);

        // Then
        assertThat(heard.reported).containsExactly("a=\"1\"", "b=\"1\"", "a=null");
        assertThat(etcdCache.entriesUnder("/test/"))
                .extracting(RawEntry::path)
                .containsExactly(B.path());
        assertThat(etcdCache.entryAt(A.path())).isEmpty();
    }

    @Test
    void shouldNeverShowAPartOfATransaction() {
        // Given
        List<Integer> changed = new ArrayList<>();
        try (EtcdCache cache =
                new EtcdCache(store, "/test/", batch -> changed.add(batch.changes().size()))) {
            cache.read();

            // When
            store.commit(null, List.of(Change.create(A, "1"), Change.create(B, "1")));
        }

        // Then
        assertThat(changed).containsExactly(2);
    }

    /** A value from a listing must not be delivered after a newer value from the watch. */
    @Test
    void shouldDeliverEachKeyInOrderWhenListingsAndTheWatchRunConcurrently() throws Exception {
        // Given
        etcdCache.read();
        Thread writer =
                Thread.startVirtualThread(() -> {
                    for (int i = 0; i < 5000; i++) {
                        store.mute(i % 3 == 0);
                        store.put(A, String.valueOf(100_000 + i));
                    }
                });

        // When
        while (writer.isAlive()) {
            etcdCache.read();
        }
        writer.join();
        etcdCache.read();

        // Then
        assertThat(heard.reported).isSorted().doesNotHaveDuplicates().endsWith("a=\"104999\"");
        assertThat(heard.immediately).isEqualTo(1);
        assertThat(heard.losses).hasValue(0);
    }

    /**
     * The cache must not change until the listener has handled the data loss, so that the listener
     * can see what was lost.
     */
    @Test
    void shouldReportDataLossUntilTheListenerHasHandledIt() {
        // Given
        store.put(A, "1").put(B, "1");
        etcdCache.read();
        store.lose();
        store.put(A, "2");
        heard.problem = 2;

        // When
        boolean first = etcdCache.read();
        store.put(B, "9").put(B, "10").put(B, "11");
        boolean second = etcdCache.read();

        // Then
        assertThat(first || second).isFalse();
        assertThat(etcdCache.entryAt(A.path())).get().extracting(RawEntry::json).isEqualTo("\"1\"");
        assertThat(etcdCache.read()).isTrue();
        assertThat(heard.losses).hasValue(3);
        assertThat(heard.reported).endsWith("a=\"2\"", "b=\"11\"");
        store.put(A, "3");
        assertThat(heard.reported).endsWith("a=\"3\"");
    }

    @Test
    void shouldKeepItsContentWhileEtcdIsDownAndCatchUpImmediately() {
        // Given
        store.put(A, "1");
        etcdCache.startSyncing(LONG);
        await().until(etcdCache::isReachable);
        store.mute(true);

        // When
        store.away(true);
        await().until(() -> !etcdCache.isReachable());
        store.put(B, "1");
        assertThat(etcdCache.entryAt(A.path())).isPresent();
        assertThat(etcdCache.loaded()).isTrue();
        store.away(false);

        // Then
        await().until(() -> etcdCache.entryAt(B.path()).isPresent());
        assertThat(etcdCache.isReachable()).isTrue();
    }

    @Test
    void shouldReportThatItMayBeStaleUntilItHasReadAgain() {
        // Given
        etcdCache.read();
        assertThat(etcdCache.current()).isTrue();

        // When
        store.reset();

        // Then
        assertThat(etcdCache.current()).isFalse();
        etcdCache.readIfDue(LONG);
        assertThat(etcdCache.current()).isTrue();
    }

    @Test
    void shouldReadInitiallyAndThenOnlyWhenDue() {
        // Given
        store.mute(true);
        store.put(A, "1");
        etcdCache.readIfDue(LONG);
        store.put(A, "2");

        // When
        etcdCache.readIfDue(LONG);
        List<String> early = List.copyOf(heard.reported);
        etcdCache.readIfDue(Duration.ZERO);

        // Then
        assertThat(early).containsExactly("a=\"1\"");
        assertThat(heard.reported).endsWith("a=\"2\"");
    }

    @Test
    void shouldDeliverNothingOnceClosed() {
        // Given
        store.away(true);
        etcdCache.startSyncing(LONG);
        await().until(() -> heard.looks.get() > 2);

        // When
        etcdCache.close();
        store.away(false);

        // Then: if the cache's thread were still running, it would retry every 250 ms
        int polls = heard.looks.get() + 1;
        await().during(Duration.ofMillis(800)).until(() -> heard.looks.get() <= polls);
        assertThat(heard.reported).isEmpty();
    }

    private static Key<String> key(String name) {
        return key("/test", name);
    }

    private static Key<String> key(String directory, String name) {
        return new Key<>(directory + "/" + name, String.class);
    }

    private static final class Heard implements EtcdCache.Listener {

        private final List<String> reported = new CopyOnWriteArrayList<>();
        private final AtomicInteger losses = new AtomicInteger();
        private final AtomicInteger looks = new AtomicInteger();
        private final AtomicInteger inside = new AtomicInteger();
        private volatile int immediately;
        private volatile int problem;

        @Override
        public void changed(EtcdCache.ChangeBatch changes) {
            immediately = Math.max(immediately, inside.incrementAndGet());
            List<String> lines = new ArrayList<>();
            for (KeyChange change : changes.changes()) {
                lines.add(change.path().substring("/test/".length()) + "=" + change.json());
            }
            reported.addAll(lines);
            inside.decrementAndGet();
        }

        @Override
        public void lost() {
            if (losses.incrementAndGet() <= problem) {
                throw new StoreUnavailable("away", null);
            }
        }

        @Override
        public void polled() {
            looks.incrementAndGet();
        }
    }
}

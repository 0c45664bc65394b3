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
    private final EtcdCache replica = new EtcdCache(store, "/test/", heard);

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void shouldDeliverTheExistingKeysAndThenEachChange() {
        // Given
        store.put(A, "1").put(key("/other", "x"), "no");

        // When
        replica.startSyncing(LONG);
        await().until(replica::isReachable);
        store.put(B, "1");
        store.delete(A);

        // Then
        assertThat(heard.told).containsExactly("a=\"1\"", "b=\"1\"", "a=null");
        assertThat(replica.entriesUnder("/test/"))
                .extracting(RawEntry::path)
                .containsExactly(B.path());
        assertThat(replica.entryAt(A.path())).isEmpty();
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
        replica.read();
        Thread writer =
                Thread.startVirtualThread(
                        () -> {
                            for (int i = 0; i < 5000; i++) {
                                store.mute(i % 3 == 0);
                                store.put(A, String.valueOf(100_000 + i));
                            }
                        });

        // When
        while (writer.isAlive()) {
            replica.read();
        }
        writer.join();
        replica.read();

        // Then
        assertThat(heard.told).isSorted().doesNotHaveDuplicates().endsWith("a=\"104999\"");
        assertThat(heard.atOnce).isEqualTo(1);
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
        replica.read();
        store.lose();
        store.put(A, "2");
        heard.trouble = 2;

        // When
        boolean first = replica.read();
        store.put(B, "9").put(B, "10").put(B, "11");
        boolean second = replica.read();

        // Then
        assertThat(first || second).isFalse();
        assertThat(replica.entryAt(A.path())).get().extracting(RawEntry::json).isEqualTo("\"1\"");
        assertThat(replica.read()).isTrue();
        assertThat(heard.losses).hasValue(3);
        assertThat(heard.told).endsWith("a=\"2\"", "b=\"11\"");
        store.put(A, "3");
        assertThat(heard.told).endsWith("a=\"3\"");
    }

    @Test
    void shouldKeepItsContentWhileEtcdIsDownAndCatchUpImmediately() {
        // Given
        store.put(A, "1");
        replica.startSyncing(LONG);
        await().until(replica::isReachable);
        store.mute(true);

        // When
        store.away(true);
        await().until(() -> !replica.isReachable());
        store.put(B, "1");
        assertThat(replica.entryAt(A.path())).isPresent();
        assertThat(replica.loaded()).isTrue();
        store.away(false);

        // Then
        await().until(() -> replica.entryAt(B.path()).isPresent());
        assertThat(replica.isReachable()).isTrue();
    }

    @Test
    void shouldReportThatItMayBeStaleUntilItHasReadAgain() {
        // Given
        replica.read();
        assertThat(replica.current()).isTrue();

        // When
        store.reset();

        // Then
        assertThat(replica.current()).isFalse();
        replica.readIfDue(LONG);
        assertThat(replica.current()).isTrue();
    }

    @Test
    void shouldReadInitiallyAndThenOnlyWhenDue() {
        // Given
        store.mute(true);
        store.put(A, "1");
        replica.readIfDue(LONG);
        store.put(A, "2");

        // When
        replica.readIfDue(LONG);
        List<String> early = List.copyOf(heard.told);
        replica.readIfDue(Duration.ZERO);

        // Then
        assertThat(early).containsExactly("a=\"1\"");
        assertThat(heard.told).endsWith("a=\"2\"");
    }

    @Test
    void shouldDeliverNothingOnceClosed() {
        // Given
        store.away(true);
        replica.startSyncing(LONG);
        await().until(() -> heard.looks.get() > 2);

        // When
        replica.close();
        store.away(false);

        // Then: if the cache's thread were still running, it would retry every 250 ms
        int looks = heard.looks.get() + 1;
        await().during(Duration.ofMillis(800)).until(() -> heard.looks.get() <= looks);
        assertThat(heard.told).isEmpty();
    }

    private static Key<String> key(String name) {
        return key("/test", name);
    }

    private static Key<String> key(String folder, String name) {
        return new Key<>(folder + "/" + name, String.class);
    }

    private static final class Heard implements EtcdCache.Listener {

        private final List<String> told = new CopyOnWriteArrayList<>();
        private final AtomicInteger losses = new AtomicInteger();
        private final AtomicInteger looks = new AtomicInteger();
        private final AtomicInteger inside = new AtomicInteger();
        private volatile int atOnce;
        private volatile int trouble;

        @Override
        public void changed(EtcdCache.ChangeBatch news) {
            atOnce = Math.max(atOnce, inside.incrementAndGet());
            List<String> lines = new ArrayList<>();
            for (KeyChange change : news.changes()) {
                lines.add(change.path().substring("/test/".length()) + "=" + change.json());
            }
            told.addAll(lines);
            inside.decrementAndGet();
        }

        @Override
        public void lost() {
            if (losses.incrementAndGet() <= trouble) {
                throw new StoreUnavailable("away", null);
            }
        }

        @Override
        public void polled() {
            looks.incrementAndGet();
        }
    }
}

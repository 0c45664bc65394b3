package io.pgbaton.coordinator.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FleetFeedTest {

    private static final FleetLedger ONE =
            new FleetLedger(
                    List.of(
                            new FleetLedger.Entry(
                                    "orders", Instant.parse("2026-01-02T03:04:05Z"))));

    private final MemoryStore store = new MemoryStore();
    private final FleetFeed feed = new FleetFeed(store);

    @AfterEach
    void close() {
        feed.close();
    }

    @Test
    void shouldReadFromEtcdUntilTheWatchHasStarted() {
        // When
        store.put(Key.fleet(), ONE);

        // Then
        assertThat(feed.currentLedger()).get().extracting(Versioned::value).isEqualTo(ONE);
    }

    /**
     * A failover does not wait for a read of the fleet ledger, and is refused if the ledger is
     * unknown.
     */
    @Test
    void shouldAnswerFromTheCacheUnlessItMayBeOutdated() {
        // Given
        feed.start();
        await().until(() -> answersAlone());
        store.put(Key.fleet(), ONE);

        // When
        store.away(true);

        // Then
        assertThat(feed.currentLedger()).get().extracting(Versioned::value).isEqualTo(ONE);
        feed.reloadAfterDataLoss();
        assertThatExceptionOfType(StoreUnavailable.class).isThrownBy(feed::currentLedger);
    }

    private boolean answersAlone() {
        store.away(true);
        try {
            return feed.currentLedger().isEmpty();
        } catch (StoreUnavailable e) {
            return false;
        } finally {
            store.away(false);
        }
    }
}

package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Json;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FleetLedgerTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final FleetLedger two =
            FleetLedger.EMPTY
                    .withFailover("orders", NOW.minusSeconds(50), MINUTE)
                    .withFailover("users", NOW.minusSeconds(10), MINUTE);

    @Test
    void shouldCountOtherClustersWithinTheWindow() {
        // Then
        assertThat(two.otherRecentClusters("bills", NOW, MINUTE))
                .containsExactly("orders", "users");
        assertThat(two.otherRecentClusters("users", NOW, MINUTE)).containsExactly("orders");
        assertThat(two.otherRecentClusters("bills", NOW.plusSeconds(10), MINUTE))
                .containsExactly("users");
        assertThat(two.otherRecentClusters("bills", NOW.plusSeconds(50), MINUTE)).isEmpty();
    }

    @Test
    void shouldCountAClusterOnceAndDropExpiredEntries() {
        // When
        FleetLedger next = two.withFailover("users", NOW.plusSeconds(30), MINUTE);

        // Then
        assertThat(next.begun())
                .containsExactly(new FleetLedger.Entry("users", NOW.plusSeconds(30)));
    }

    @Test
    void shouldCountEntriesWithAFutureTimestamp() {
        // Given
        FleetLedger ahead = FleetLedger.EMPTY.withFailover("orders", NOW.plusSeconds(5), MINUTE);

        // Then
        assertThat(ahead.otherRecentClusters("users", NOW, MINUTE)).containsExactly("orders");
    }

    @Test
    void shouldSurviveAJsonRoundTrip() {
        // Then
        assertThat(Json.read(Json.write(two), FleetLedger.class)).isEqualTo(two);
    }
}

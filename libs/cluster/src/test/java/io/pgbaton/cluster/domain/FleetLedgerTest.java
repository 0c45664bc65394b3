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
                    .withFailover(new FleetLedger.Entry("orders", NOW.minusSeconds(50)), MINUTE)
                    .withFailover(new FleetLedger.Entry("users", NOW.minusSeconds(10)), MINUTE);

    @Test
    void shouldKeepTheStoredFormOfAnEntryWithoutDomains() {
        String stored = "{\"cluster\":\"orders\",\"at\":\"" + NOW + "\"}";
        FleetLedger.Entry entry = Json.read(stored, FleetLedger.Entry.class);
        assertThat(entry).isEqualTo(new FleetLedger.Entry("orders", NOW));
        assertThat(Json.write(entry)).isEqualTo(stored);
    }

    @Test
    void shouldCountOtherClustersWithinTheWindow() {
        // Then
        assertThat(two.otherRecentClusters(new FleetLedger.Entry("bills", NOW), MINUTE))
                .containsExactly("orders", "users");
        assertThat(two.otherRecentClusters(new FleetLedger.Entry("users", NOW), MINUTE))
                .containsExactly("orders");
        assertThat(
                        two.otherRecentClusters(
                                new FleetLedger.Entry("bills", NOW.plusSeconds(10)), MINUTE))
                .containsExactly("users");
        assertThat(
                        two.otherRecentClusters(
                                new FleetLedger.Entry("bills", NOW.plusSeconds(50)), MINUTE))
                .isEmpty();
    }

    @Test
    void shouldCountAClusterOnceAndDropExpiredEntries() {
        // When
        FleetLedger next =
                two.withFailover(new FleetLedger.Entry("users", NOW.plusSeconds(30)), MINUTE);

        // Then
        assertThat(next.begun())
                .containsExactly(new FleetLedger.Entry("users", NOW.plusSeconds(30)));
    }

    @Test
    void shouldCountEntriesWithAFutureTimestamp() {
        // Given
        FleetLedger ahead =
                FleetLedger.EMPTY.withFailover(
                        new FleetLedger.Entry("orders", NOW.plusSeconds(5)), MINUTE);

        // Then
        assertThat(ahead.otherRecentClusters(new FleetLedger.Entry("users", NOW), MINUTE))
                .containsExactly("orders");
    }

    @Test
    void shouldSurviveAJsonRoundTrip() {
        // Then
        assertThat(Json.read(Json.write(two), FleetLedger.class)).isEqualTo(two);
    }
}

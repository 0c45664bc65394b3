package io.pgbaton.coordinator.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObservationAuthenticatorTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    /** The monitor of vantage c is of a release that signs nothing. */
    private final ObservationAuthenticator authenticator =
            new ObservationAuthenticator(
                    vantage -> vantage.equals("c") ? List.of() : List.of("key of " + vantage),
                    () -> NOW);

    @Test
    void shouldAcceptOnlyTheSignatureOfTheObservationsOwnVantage() {
        // When, Then
        assertThat(accept("a", "pg1", 0, "key of b")).isFalse();
        assertThat(accept("c", "pg1", 0, "key of c")).isFalse();
        assertThat(accept("a", "pg1", 0, "key of a")).isTrue();
    }

    @Test
    void shouldRejectAReplay() {
        // Given
        assertThat(accept("a", "pg1", -500, "key of a")).isTrue();

        // When, Then
        assertThat(accept("a", "pg1", -500, "key of a")).isFalse();
        assertThat(accept("a", "pg1", -750, "key of a")).isFalse();
        assertThat(accept("a", "pg2", -750, "key of a")).isTrue();
        assertThat(accept("a", "pg1", -250, "key of a")).isTrue();
    }

    @Test
    void shouldRejectAnOldObservationThatItHasNeverSeen() {
        // When, Then
        assertThat(accept("a", "pg1", -3000, "key of a")).isFalse();
        assertThat(accept("a", "pg1", 3000, "key of a")).isFalse();
    }

    @Test
    void shouldNotLetAForgedObservationDisplaceRealOnes() {
        // When
        boolean forged = accept("a", "pg1", 2000, "another key");

        // Then
        assertThat(forged).isFalse();
        assertThat(accept("a", "pg1", 0, "key of a")).isTrue();
    }

    private boolean accept(String vantage, String node, long millis, String signedWith) {
        Instant at = NOW.plusMillis(millis);
        NodeObserved seen =
                new NodeObserved(
                        "orders",
                        vantage,
                        node,
                        at,
                        ProbeOutcome.REFUSED,
                        at,
                        0,
                        1,
                        null,
                        1.0,
                        null,
                        null,
                        null,
                        null,
                        null,
                        null);
        return authenticator.accept(seen, vantage, at, signedWith::equals);
    }
}

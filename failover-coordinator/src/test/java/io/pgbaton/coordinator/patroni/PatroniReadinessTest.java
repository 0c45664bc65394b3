package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the readiness checks that use only Patroni's keys. The servers do not respond. */
class PatroniReadinessTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private long nanos;
    private final PatroniReadiness readiness =
            new PatroniReadiness(fixture.patroni(), new SilentApi(), List::of, () -> nanos);

    @Test
    void shouldAlertOnlyWhilePatroniIsPaused() {
        // Given
        fixture.patroni("members/pg1", DeciderFixture.member("10.0.0.1"));
        fixture.patroni("members/pg2", DeciderFixture.member("10.0.0.2"));
        fixture.patroni("leader", "pg1");
        fixture.patroni("config", "{\"pause\":true}");

        // When
        look();
        nanos += PatroniReadiness.MIN_DURATION.toNanos() - 1;
        look();
        boolean early = !fixture.reported.isEmpty();
        nanos++;
        look();

        // Then
        assertThat(early).isFalse();
        await().untilAsserted(() -> assertThat(fixture.reported).hasSize(1));
        assertThat(fixture.reported.getFirst())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> {
                            assertThat(opened.severity()).isEqualTo("critical");
                            assertThat(opened.text()).endsWith("patronictl resume orders");
                        });

        // When
        fixture.patroni("config", "{}");
        look();

        // Then
        await().untilAsserted(() ->
                assertThat(fixture.reported).hasSize(2).last().isInstanceOf(AlertResolved.class));
    }

    private void look() {
        try (PatroniFeed feed =
                new PatroniFeed(
                        fixture.store,
                        Objects.requireNonNull(ClusterFiles.patroni("").patroni()),
                        () -> {})) {
            readiness.checkAsync(
                    fixture.topology("pg1"), feed.currentState().orElseThrow(), Optional.empty());
        }
    }
}

package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UnprovenLeaderAlertTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private long nanos;
    private final UnprovenLeaderAlert alert =
            new UnprovenLeaderAlert(fixture.alerting(), () -> nanos);

    @Test
    void shouldAlertWithTheReasonIfTheProblemPersists() {
        // Given
        alert.recordUnproven("nobody has the key", false);

        // When
        pass(UnprovenLeaderAlert.TIMEOUT);
        alert.recordUnproven("pg2 does not answer", false);
        alert.recordUnproven("pg2 does not answer", false);

        // Then
        awaitEvents(1);
        assertThat(fixture.reported.getFirst())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> {
                            assertThat(opened.severity()).isEqualTo("critical");
                            assertThat(opened.text()).endsWith("pg2 does not answer");
                            assertThat(opened.runbook()).isEqualTo("refusals.md#leader-unproven");
                        });
    }

    @Test
    void shouldAlertImmediatelyIfTheProblemWillNotResolveItself() {
        // When
        alert.recordUnproven("Patroni is paused", true);

        // Then
        awaitEvents(1);
    }

    @Test
    void shouldCountFromTheLastVerifiedLeader() {
        // Given
        alert.recordUnproven("nobody has the key", false);
        pass(UnprovenLeaderAlert.TIMEOUT);
        alert.clear();

        // When
        alert.recordUnproven("nobody has the key", false);
        pass(UnprovenLeaderAlert.TIMEOUT.minusNanos(1));
        alert.recordUnproven("nobody has the key", false);

        // Then
        assertThat(fixture.reported).isEmpty();
    }

    @Test
    void shouldResolveAnAlertThatAPreviousDeciderRaised() {
        // Given
        alert.recordUnproven("nobody has the key", false);
        pass(UnprovenLeaderAlert.TIMEOUT);
        alert.recordUnproven("nobody has the key", false);
        awaitEvents(1);

        // When
        new UnprovenLeaderAlert(fixture.alerting(), () -> nanos).clear();

        // Then
        awaitEvents(2);
        assertThat(fixture.reported.getLast()).isInstanceOf(AlertResolved.class);
    }

    private void awaitEvents(int events) {
        await().untilAsserted(() -> assertThat(fixture.reported).hasSize(events));
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }
}

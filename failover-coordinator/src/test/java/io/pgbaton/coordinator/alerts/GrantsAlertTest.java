package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.NodeState;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the alert that fires when the monitor role loses {@code pg_read_all_stats} in a healthy
 * cluster.
 */
class GrantsAlertTest {

    private final DeciderFixture fixture = new DeciderFixture("").healthy();
    private final GrantsAlert alert = new GrantsAlert(fixture.alerting());

    @Test
    void shouldAlertOnceBeforeThePrimaryFails() {
        // Given
        fixture.answers("pg2", DeciderFixture.hidden());

        // When
        alert.check(fixture.evidence());
        alert.check(fixture.evidence());

        // Then
        await().until(() -> !fixture.reported.isEmpty());
        assertThat(fixture.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> {
                            assertThat(opened.alert()).isEqualTo("grants-missing");
                            assertThat(opened.severity()).isEqualTo("critical");
                            assertThat(opened.text()).contains("on pg2, so");
                        });
    }

    /** If the standbys are down, the missing grant is visible only on the primary. */
    @Test
    void shouldDetectTheMissingGrantOnThePrimaryToo() {
        // Given
        NodeState.Sender hidden =
                new NodeState.Sender("pg2", NodeState.HIDDEN, NodeState.HIDDEN, null, 0);
        fixture.answers("pg1", DeciderFixture.primary(List.of(hidden)));

        // When
        alert.check(fixture.evidence());

        // Then
        await().until(() -> !fixture.reported.isEmpty());
        assertThat(fixture.reported).singleElement().isInstanceOf(AlertOpened.class);
    }

    @Test
    void shouldResolveOnceEverythingIsReadableAgain() {
        // Given
        fixture.answers("pg2", DeciderFixture.hidden());
        alert.check(fixture.evidence());
        await().until(() -> !fixture.reported.isEmpty());

        // When
        fixture.healthy();
        alert.check(fixture.evidence());
        alert.check(fixture.evidence());

        // Then
        await().until(() -> fixture.reported.size() > 1);
        assertThat(fixture.reported.subList(1, fixture.reported.size()))
                .singleElement()
                .isInstanceOf(AlertResolved.class);
    }

    @Test
    void shouldNotAlertIfEverythingIsReadable() {
        // When
        alert.check(fixture.evidence());

        // Then
        assertThat(fixture.reported).isEmpty();
    }
}

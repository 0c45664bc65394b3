package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DegradedAlertTest {

    private final DeciderFixture fixture =
            new DeciderFixture("  durability: { synchronousStandbys: 2, whenShort: degrade }\n");
    private final DegradedAlert alert = new DegradedAlert(fixture.alerting());

    @Test
    void shouldAlertOnceWhileFewerAcknowledgementsAreRequiredThanConfigured() {
        // When
        alert.check(rule(1));
        alert.check(rule(1));

        // Then
        awaitEvents(1);
        assertThat(fixture.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> {
                            assertThat(opened.alert()).isEqualTo("degraded");
                            assertThat(opened.severity()).isEqualTo("warning");
                            assertThat(opened.text()).contains("1 of the 2 synchronous standbys");
                        });
    }

    @Test
    void shouldBeCriticalIfCommitsWaitForNoStandby() {
        // Given
        alert.check(rule(1));
        awaitEvents(1);

        // When
        alert.check(rule(0));

        // Then
        awaitEvents(2);
        assertThat(fixture.reported.getLast())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> {
                            assertThat(opened.severity()).isEqualTo("critical");
                            assertThat(opened.text()).contains("only on pg1");
                        });
    }

    @Test
    void shouldNameTheWayToContinueWithoutStandbysAfterAnEdit() {
        // When
        alert.check(rule(2).withUnconfirmed(Topology.Unconfirmed.RULE_EDITED));

        // Then
        awaitEvents(1);
        assertThat(fixture.reported.getLast())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> assertThat(opened.text()).contains("whenShort: degrade"));
    }

    @Test
    void shouldResolveOnceTheRuleIsNoLongerDegraded() {
        // Given
        alert.check(rule(0));
        awaitEvents(1);

        // When
        alert.check(rule(2));
        alert.check(rule(2));

        // Then
        awaitEvents(2);
        assertThat(fixture.reported.getLast()).isInstanceOf(AlertResolved.class);
    }

    @Test
    void shouldResolveAnAlertThatAPredecessorRaised() {
        // Given
        alert.check(rule(1));
        awaitEvents(1);

        // When
        new DegradedAlert(fixture.alerting()).check(rule(2));

        // Then
        awaitEvents(2);
        assertThat(fixture.reported.getLast()).isInstanceOf(AlertResolved.class);
    }

    @Test
    void shouldNotAlertIfTheRuleIsNotDegraded() {
        // When
        alert.check(rule(2));

        // Then
        assertThat(fixture.reported).isEmpty();
    }

    private void awaitEvents(int events) {
        await().untilAsserted(() -> assertThat(fixture.reported).hasSize(events));
    }

    private static Topology rule(int n) {
        QuorumRule rule =
                new QuorumRule(Epoch.FIRST, "pg1", new TreeSet<>(List.of("pg2", "pg3")), n);
        return new Topology(Epoch.FIRST, "pg1", rule, null, 1, Instant.EPOCH, "adopted");
    }
}

package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.FakeNodes;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what happens when pg2 accepts writes although pg1 is the primary. */
class StrayPrimaryTest {

    /** Fencing fails because every connection to a node of this fixture is refused. */
    @Test
    void shouldRaiseAnAlertIfAStrayPrimaryCannotBeFenced() {
        // Given
        DeciderFixture fixture = new DeciderFixture("").healthy();
        fixture.answers("pg2", DeciderFixture.primary());
        DeciderContext decider =
                fixture.decider(
                        new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty));
        RecoveryContext context = fixture.alerting();
        ReadinessWatch readiness =
                new ReadinessWatch(context, System::nanoTime, new RoutineLogins(() -> 0));

        // When
        try (StreamingMaintenance maintenance =
                new StreamingMaintenance(decider, context, readiness)) {
            maintenance.fenceStrayPrimaries(
                    fixture.journalStore, fixture.topology("pg1"), fixture.evidence());

            // Then
            await().until(() -> !fixture.reported.isEmpty());
        }
        assertThat(fixture.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        alert -> {
                            assertThat(alert.alert()).isEqualTo("stray-primary");
                            assertThat(alert.subject()).isEqualTo("pg2");
                            assertThat(alert.text())
                                    .contains("cannot be fenced")
                                    .contains("stop it");
                        });
    }

    @Test
    void shouldNotReportAFenceIfTheNodeHasBecomeAStandby() {
        // Given
        DeciderFixture fixture = new DeciderFixture("");
        FakeNodes nodes = new FakeNodes();
        nodes.add("pg2").standby = true;
        RecoveryContext alerting = fixture.alerting();
        RecoveryContext context =
                TestContexts.recovery(
                        alerting.spec(),
                        nodes,
                        alerting.guard(),
                        alerting.timing(),
                        alerting.events(),
                        alerting.clock());
        DeciderContext decider =
                fixture.decider(
                        new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty));

        // When
        try (StreamingMaintenance maintenance =
                new StreamingMaintenance(
                        decider,
                        context,
                        new ReadinessWatch(
                                context, System::nanoTime, new RoutineLogins(() -> 0)))) {
            maintenance.fence(new Promise(new Epoch(4), fixture.journalStore.token()), "pg2");
        }

        // Then
        assertThat(fixture.reported).isEmpty();
    }
}

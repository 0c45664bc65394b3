package io.pgbaton.coordinator.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.AsyncDataLossEstimate;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what blocks an automatic failover after pg1 has been declared failed. */
class VetoesTest {

    @Test
    void shouldAllowAFailoverIfNothingBlocksIt() {
        // Then
        assertThat(standing(declaredFailed(""), 0)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"manual", "advise"})
    void shouldReportWhatItWouldDoIfFailoverIsNotAutomatic(String mode) {
        // Given
        DeciderFixture fixture = declaredFailed("  failover: { mode: " + mode + " }\n");

        // When
        Vetoes.Objection objection = standing(fixture, 0).orElseThrow();

        // Then
        assertThat(objection.veto()).isEqualTo(Veto.NOT_AUTOMATIC);
        assertThat(objection.text())
                .isEqualTo(
                        "failover.mode is " + mode + ": pgbaton would fail over from pg1 to pg2");
        assertThat(objection.nodes().get("pg2")).startsWith("would be promoted");
        assertThat(objection.nodes()).containsEntry("pg3", "would follow the new primary");
    }

    @Test
    void shouldKeepTheHoldAfterAFailoverUntilItIsAcknowledged() {
        // Given
        DeciderFixture fixture = declaredFailed("");
        fixture.journalStore
                .requests()
                .hold(
                        new Hold(
                                Hold.Kind.AFTER_FAILOVER,
                                "pgbaton",
                                "failed over to epoch 4",
                                DeciderFixture.NOW,
                                DeciderFixture.NOW.plusSeconds(900)));

        // Then
        assertThat(standing(fixture, 0).orElseThrow().veto()).isEqualTo(Veto.ON_HOLD);

        // When
        fixture.journalStore.requests().hold(null);

        // Then
        assertThat(standing(fixture, 0)).isEmpty();
    }

    @Test
    void shouldWaitBeyondTheFleetsBudget() {
        // Given
        DeciderFixture fixture = declaredFailed("");

        // Then
        assertThat(standing(fixture, 2)).isEmpty();

        // When
        Vetoes.Objection objection = standing(fixture, 3).orElseThrow();

        // Then
        assertThat(objection.veto()).isEqualTo(Veto.FLEET_BUDGET);
        assertThat(objection.text()).contains("3 clusters", "the limit is 3");
        assertThat(fixture.journalStore.requests().hold()).isEmpty();
    }

    @Test
    void shouldFailOverWithoutAnOperatorOnceItsTurnHasCome() {
        // Given
        DeciderFixture fixture = declaredFailed("");
        assertThat(standing(fixture, 3)).isPresent();

        // When
        fixture.pass(Duration.ofSeconds(59));

        // Then
        assertThat(standing(fixture, 3)).isEmpty();
    }

    @Test
    void shouldIgnoreAStoredHoldOfTheFleetBudget() {
        // Given
        DeciderFixture fixture = declaredFailed("");

        // When
        fixture.journalStore
                .requests()
                .hold(
                        new Hold(
                                Hold.Kind.FLEET_BUDGET,
                                "pgbaton",
                                "3 clusters",
                                DeciderFixture.NOW,
                                null));

        // Then
        assertThat(standing(fixture, 0)).isEmpty();
    }

    @Test
    void shouldAlertOnceAndResolveWhenTheVetoEnds() {
        // Given
        DeciderFixture fixture = declaredFailed("");
        Topology topology = fixture.topology("pg1");
        Refusals refusals = new Refusals(fixture.alerting(), fixture.journalStore);
        Refusals successors = new Refusals(fixture.alerting(), fixture.journalStore);

        // When
        refusals.report(topology.epoch(), Veto.ON_HOLD, "dead, but held", Map.of());
        await().until(() -> fixture.reported.stream().anyMatch(AlertOpened.class::isInstance));
        successors.report(topology.epoch(), Veto.ON_HOLD, "dead, but held", Map.of());
        successors.clear();

        // Then
        await().until(() -> fixture.reported.stream().anyMatch(AlertResolved.class::isInstance));
        assertThat(fixture.reported)
                .filteredOn(AlertOpened.class::isInstance)
                .singleElement()
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        alert -> {
                            assertThat(alert.alert()).isEqualTo("on-hold");
                            assertThat(alert.text()).endsWith("pgbaton release");
                        });
        assertThat(fixture.reported).filteredOn(AlertResolved.class::isInstance).hasSize(1);
    }

    @Test
    void shouldNotAlertIfNoCommandHelps() {
        // Given
        DeciderFixture fixture = declaredFailed("");
        Refusals refusals = new Refusals(fixture.context, fixture.journalStore);

        // When
        refusals.report(fixture.topology("pg1").epoch(), Veto.TOO_FEW_REACHABLE, "few", Map.of());
        refusals.clear();

        // Then
        assertThat(fixture.reported).noneMatch(AlertOpened.class::isInstance);
        assertThat(fixture.reported).noneMatch(AlertResolved.class::isInstance);
    }

    private static Optional<Vetoes.Objection> standing(DeciderFixture fixture, int others) {
        return vetoes(fixture, others)
                .firstVeto(
                        fixture.topology("pg1"),
                        fixture.judgement(fixture.topology("pg1")),
                        fixture.evidence(),
                        Duration.ZERO);
    }

    private static Vetoes vetoes(DeciderFixture fixture, int others) {
        FleetLedger ledger = FleetLedger.EMPTY;
        for (int i = 0; i < others; i++) {
            Instant at = DeciderFixture.NOW.minusSeconds(i);
            ledger =
                    ledger.withFailover(
                            new FleetLedger.Entry("other" + i, at), Duration.ofMinutes(1));
        }
        Versioned<FleetLedger> stored = new Versioned<>(ledger, 1, 1);
        return new Vetoes(
                fixture.context,
                fixture.journalStore,
                new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 5, () -> Optional.of(stored)),
                new AsyncDataLossEstimate());
    }

    private static DeciderFixture declaredFailed(String more) {
        DeciderFixture fixture = new DeciderFixture(more);
        fixture.refuses("pg1");
        fixture.answers("pg2", DeciderFixture.cutOff());
        fixture.answers("pg3", DeciderFixture.cutOff());
        return fixture;
    }
}

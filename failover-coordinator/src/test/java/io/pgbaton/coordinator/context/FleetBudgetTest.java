package io.pgbaton.coordinator.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.coordinator.recovery.Recovery;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FleetBudgetTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final DeciderFixture fixture = new DeciderFixture("");

    @Test
    void shouldAllowMoreFailoversInALargeFleet() {
        // Given
        FleetLedger five = FleetLedger.EMPTY;
        for (int i = 0; i < 5; i++) {
            five = five.withFailover("other" + i, DeciderFixture.NOW, MINUTE);
        }
        fixture.store.put(Key.fleet(), five);

        // Then
        assertThat(budget(59).exceeded("orders", DeciderFixture.NOW)).isPresent();
        assertThat(budget(60).exceeded("orders", DeciderFixture.NOW)).isEmpty();
    }

    @Test
    void shouldCountAFailoverInTheTransactionThatBeginsIt() {
        // When
        new Recovery(fixture.context, fixture.book)
                .begin("pg1", "dead", budget(1).countingChange("orders", DeciderFixture.NOW));

        // Then
        assertThat(fixture.store.get(Key.fleet()).orElseThrow().value().begun())
                .containsExactly(new FleetLedger.Entry("orders", DeciderFixture.NOW));
    }

    /**
     * Otherwise two deciders that update the count at the same time would each miss the other's
     * failover.
     */
    @Test
    void shouldNotBeginIfAnotherFailoverWasCountedConcurrently() {
        // Given
        Change<FleetLedger> stale = budget(1).countingChange("orders", DeciderFixture.NOW);
        fixture.store.put(
                Key.fleet(), FleetLedger.EMPTY.withFailover("users", DeciderFixture.NOW, MINUTE));

        // Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(
                        () ->
                                Epochs.begin(
                                        fixture.book,
                                        "pg1",
                                        "dead",
                                        DeciderFixture.NOW,
                                        List.of(stale)));
        assertThat(fixture.book.openJournal()).isEmpty();
    }

    @Test
    void shouldRefuseBoundsThatMakeNoSense() {
        // Then
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FleetBudget.Limits(0, 10, MINUTE));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FleetBudget.Limits(3, 101, MINUTE));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FleetBudget.Limits(3, 10, Duration.ZERO));
    }

    private FleetBudget budget(int clusters) {
        return new FleetBudget(
                FleetBudget.Limits.DEFAULT, () -> clusters, () -> fixture.store.get(Key.fleet()));
    }
}

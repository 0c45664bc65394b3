package io.pgbaton.coordinator.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.coordinator.recovery.Recovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FleetBudgetTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final DeciderFixture fixture = new DeciderFixture("");

    @Test
    void shouldAllowMoreFailoversInALargeFleet() {
        // Given
        FleetLedger five = FleetLedger.EMPTY;
        for (int i = 0; i < 5; i++) {
            five =
                    five.withFailover(
                            new FleetLedger.Entry("other" + i, DeciderFixture.NOW), MINUTE);
        }
        fixture.store.put(Key.fleet(), five);

        // Then
        assertThat(budget(59).exceeded(new FleetLedger.Entry("orders", DeciderFixture.NOW)))
                .isPresent();
        assertThat(budget(60).exceeded(new FleetLedger.Entry("orders", DeciderFixture.NOW)))
                .isEmpty();
    }

    @Test
    void shouldAllowAllFailoversThatOneLostHostOrZoneExplains() {
        assertThat(allowed(new Verdict.Silent(), i -> List.of("host/1"))).hasSize(12);
        fixture.store.delete(Key.fleet());
        assertThat(allowed(new Verdict.Silent(), i -> List.of("host/" + i, "zone/a"))).hasSize(12);
    }

    @Test
    void shouldStopFailoversOnOneHostThatStillRefusesConnections() {
        assertThat(allowed(new Verdict.Dead(), i -> List.of("host/1"))).containsExactly(0, 1, 2);
    }

    @Test
    void shouldStopFailoversOfPrimariesWhoseLocationIsUnknown() {
        assertThat(allowed(new Verdict.Silent(), i -> List.of())).containsExactly(0, 1, 2);
    }

    @Test
    void shouldExemptOnlyOneHostWhenAllHostsSeemLost() {
        assertThat(allowed(new Verdict.Silent(), i -> List.of("host/" + i % 3)))
                .containsExactly(0, 1, 2, 3, 6, 9);
    }

    /** Lets twelve clusters try to fail over at once, and returns the numbers of those that may. */
    private List<Integer> allowed(Verdict verdict, Function<Integer, List<String>> domains) {
        List<Integer> allowed = new ArrayList<>();
        for (int number : IntStream.range(0, 12).toArray()) {
            FleetBudget budget = budget(12).withPlacement(_ -> domains.apply(number));
            FleetLedger.Entry failover =
                    budget.failover("c" + number, "pg1", verdict, DeciderFixture.NOW);
            if (budget.exceeded(failover).isEmpty()) {
                fixture.store.commit(null, List.of(budget.countingChange(failover))).orElseThrow();
                allowed.add(number);
            }
        }
        return allowed;
    }

    @Test
    void shouldCountAFailoverInTheTransactionThatBeginsIt() {
        // When
        new Recovery(fixture.context, fixture.journalStore)
                .begin(
                        "pg1",
                        "dead",
                        budget(1)
                                .countingChange(
                                        new FleetLedger.Entry("orders", DeciderFixture.NOW)));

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
        Change<FleetLedger> stale =
                budget(1).countingChange(new FleetLedger.Entry("orders", DeciderFixture.NOW));
        fixture.store.put(
                Key.fleet(),
                FleetLedger.EMPTY.withFailover(
                        new FleetLedger.Entry("users", DeciderFixture.NOW), MINUTE));

        // Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(() ->
                        Epochs.begin(
                                fixture.journalStore,
                                "pg1",
                                "dead",
                                DeciderFixture.NOW,
                                List.of(stale)));
        assertThat(fixture.journalStore.openJournal()).isEmpty();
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

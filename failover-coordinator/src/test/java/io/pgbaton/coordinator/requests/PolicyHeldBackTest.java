package io.pgbaton.coordinator.requests;

import static io.pgbaton.coordinator.decider.WritelessPrimary.FULL;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest.State;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.decider.WritelessPrimary;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what blocks an automatic switchover when pg1 responds but cannot write. */
class PolicyHeldBackTest {

    private WritelessPrimary pg1 = new WritelessPrimary("onDiskFull: switchover");

    @ParameterizedTest
    @ValueSource(strings = {"manual", "advise"})
    void shouldBeBlockedByTheMode(String mode) {
        // Given
        pg1 = new WritelessPrimary("onDiskFull: switchover, mode: " + mode);

        // When
        pg1.reportForSilence(FULL);

        // Then
        assertThat(pg1.asked()).isEmpty();
        assertThat(pg1.refusal().reason()).endsWith("but it is blocked: failover.mode is " + mode);
        assertThat(pg1.policy.wasBlocked()).isTrue();
    }

    @Test
    void shouldBeBlockedByAHoldUntilItIsReleased() {
        // Given
        pg1.fixture
                .journalStore
                .requests()
                .hold(new Hold(Hold.Kind.OPERATOR, "ann", "racks", DeciderFixture.NOW, null));

        // When
        pg1.reportForSilence(FULL);

        // Then
        assertThat(pg1.asked()).isEmpty();
        assertThat(pg1.refusal().veto()).isEqualTo("switchover-refused");
        assertThat(pg1.refusal().reason())
                .startsWith("disk-full (no room); the cluster file specifies a switchover")
                .endsWith("but it is blocked: held by ann: racks");

        // When
        pg1.fixture.journalStore.requests().hold(null);
        pg1.look(FULL);

        // Then
        assertThat(pg1.asked()).isPresent();
        assertThat(pg1.policy.wasBlocked()).isFalse();
    }

    @Test
    void shouldBeBlockedByTheFleetBudget() {
        // Given
        FleetLedger three = FleetLedger.EMPTY;
        for (int i = 0; i < 3; i++) {
            three =
                    three.withFailover(
                            new FleetLedger.Entry("other" + i, DeciderFixture.NOW),
                            Duration.ofMinutes(1));
        }
        pg1.fixture.store.put(Key.fleet(), three);

        // When
        pg1.reportForSilence(FULL);

        // Then
        assertThat(pg1.asked()).isEmpty();
        assertThat(pg1.refusal().reason()).contains("3 clusters");
    }

    @Test
    void shouldWaitAMinuteAfterARefusedSwitchover() {
        // Given
        pg1.reportForSilence(FULL);
        SwitchoverReport report =
                new SwitchoverReport(
                        "pg1",
                        null,
                        List.of(new SwitchoverReport.Check("room", false, "pg2: no space")));
        pg1.fixture
                .journalStore
                .requests()
                .storeResult(
                        pg1.asked()
                                .orElseThrow()
                                .endedWithoutChange(State.REFUSED, "objects", report));

        // When
        pg1.fixture.pass(PolicySwitchovers.MIN_INTERVAL);
        pg1.look(FULL);

        // Then
        assertThat(pg1.asked().orElseThrow().hasEnded()).isTrue();
        assertThat(pg1.refusal().reason())
                .contains("the last switchover by policy ended as refused: objects");
        assertThat(pg1.refusal().nodes()).isEqualTo(Map.of("room", "pg2: no space"));

        // When
        pg1.fixture.pass(Duration.ofMillis(1));
        pg1.look(FULL);

        // Then
        assertThat(pg1.asked().orElseThrow().waiting()).isTrue();
    }

    /**
     * A switchover that was started has disturbed the clients, so the next one waits for {@code
     * failover.blockAfter}.
     */
    @Test
    void shouldWaitForBlockAfterOnceASwitchoverHasBegun() {
        // Given
        pg1.reportForSilence(FULL);
        SwitchoverReport report = new SwitchoverReport("pg1", "pg2", List.of());
        pg1.fixture
                .journalStore
                .requests()
                .storeResult(
                        pg1.asked()
                                .orElseThrow()
                                .running(pg1.topology.epoch().next(), report)
                                .ended(pg1.topology, "pg2 lags"));

        // When
        pg1.fixture.pass(Duration.ofMinutes(15));
        pg1.look(FULL);

        // Then
        assertThat(pg1.refusal().reason()).contains("ended as rolled-back: pg2 lags");

        // When
        pg1.fixture.pass(Duration.ofMillis(1));
        pg1.look(FULL);

        // Then
        assertThat(pg1.asked().orElseThrow().waiting()).isTrue();
    }
}

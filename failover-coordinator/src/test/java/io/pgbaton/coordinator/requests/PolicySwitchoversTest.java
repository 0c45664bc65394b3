package io.pgbaton.coordinator.requests;

import static io.pgbaton.coordinator.decider.WritelessPrimary.FULL;
import static io.pgbaton.coordinator.decider.WritelessPrimary.SILENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.decider.WritelessPrimary;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import org.junit.jupiter.api.Test;

/**
 * Tests when the decider requests an automatic switchover because pg1 responds but cannot write.
 */
class PolicySwitchoversTest {

    private WritelessPrimary pg1 = new WritelessPrimary("onDiskFull: switchover");

    @Test
    void shouldRequestASwitchoverAsAnOperatorWould() {
        // When
        pg1.reportForSilence(FULL);

        // Then
        SwitchoverRequest asked = pg1.asked().orElseThrow();
        assertThat(asked.waiting()).isTrue();
        assertThat(asked.because()).isEqualTo("disk-full");
        assertThat(asked.author()).isEqualTo("pgbaton, for disk-full");
        assertThat(asked.to()).isNull();
        assertThat(pg1.policy.wasBlocked()).isFalse();
    }

    @Test
    void shouldCountTheSwitchoverInTheFleetBudget() {
        // When
        pg1.reportForSilence(FULL);

        // Then
        assertThat(pg1.fixture.store.get(Key.fleet()).orElseThrow().value().begun())
                .containsExactly(new FleetLedger.Entry("orders", DeciderFixture.NOW));
    }

    @Test
    void shouldNotRequestASwitchoverForATransientProblem() {
        // When
        pg1.lasts(FULL, SILENCE.minusMillis(1));
        pg1.lasts(new Verdict.Healthy(), SILENCE);
        pg1.lasts(FULL, SILENCE.minusMillis(1));

        // Then
        assertThat(pg1.asked()).isEmpty();
    }

    @Test
    void shouldOnlyAlertIfNoPolicyApplies() {
        // When
        pg1.reportForSilence(new Verdict.ReadOnly());

        // Then
        assertThat(pg1.asked()).isEmpty();
        assertThat(pg1.policy.wasBlocked()).isFalse();

        // Given
        pg1 = new WritelessPrimary("onReadOnly: switchover");

        // When
        pg1.reportForSilence(FULL);

        // Then
        assertThat(pg1.asked()).isEmpty();

        // When
        pg1.reportForSilence(new Verdict.ReadOnly());

        // Then
        assertThat(pg1.asked().orElseThrow().because()).isEqualTo("read-only");
    }

    @Test
    void shouldLeaveAnOperatorsRequestAlone() {
        // Given
        pg1.fixture
                .journalStore
                .requests()
                .storeResult(
                        SwitchoverRequest.request(
                                "1", "ann", "pg3", null, false, DeciderFixture.NOW));

        // When
        pg1.reportForSilence(FULL);

        // Then
        assertThat(pg1.asked().orElseThrow().author()).isEqualTo("ann");
        assertThat(pg1.policy.wasBlocked()).isFalse();
    }
}

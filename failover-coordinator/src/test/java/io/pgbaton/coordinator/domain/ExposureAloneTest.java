package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a failover at n = 0 is refused while any vantage still reaches the primary. A firewall
 * may reject connections from most vantages and from the standbys, while the primary keeps
 * acknowledging commits to the clients that reach it.
 */
class ExposureAloneTest {

    private final ClusterSpec spec = Fixtures.spec(3);
    private final QuorumRule none = Fixtures.rule(3, "pg1", 0, "pg2", "pg3");
    private final AsyncDataLossEstimate dataLoss = new AsyncDataLossEstimate();
    private final EvidenceBuilder seen =
            new EvidenceBuilder().refused("pg1", 2, 100, "a", "b").cutOff("pg2", "pg3");

    @ParameterizedTest
    @EnumSource(
            value = ProbeOutcome.class,
            names = {"ANSWERED", "REJECTED"})
    void shouldObjectIfAVantageReachesThePrimary(ProbeOutcome outcome) {
        // Given
        seen.outcome("pg1", outcome, 9, 9000, "c");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = veto();

        // Then
        assertThat(Judge.judge(spec, Fixtures.topology(none), seen.evidence()).verdict())
                .isEqualTo(new Verdict.Dead());
        assertThat(veto)
                .hasValueSatisfying(refused -> {
                    assertThat(refused.veto()).isEqualTo(Veto.MAY_LOSE_COMMITS);
                    assertThat(refused.nodes())
                            .containsEntry(
                                    "pg1",
                                    "still responds to vantage c, and can commit without a standby");
                });
    }

    /** A primary that is starting up is about to accept commits without any standby. */
    @Test
    void shouldObjectIfAVantageSeesThePrimaryStartingUp() {
        // Given
        seen.outcome("pg1", ProbeOutcome.RESTARTING, 3, 700, "c");

        // When, Then
        assertThat(veto()).isPresent();
    }

    @ParameterizedTest
    @EnumSource(
            value = ProbeOutcome.class,
            names = {"REFUSED", "SILENT", "RESTARTING"})
    void shouldNotObjectIfNoVantageReachesThePrimary(ProbeOutcome outcome) {
        // Given
        seen.outcome("pg1", outcome, 9, 9000, "c");

        // When, Then
        assertThat(veto()).isEmpty();
    }

    /** A stale response from before the primary died is not a sign of life. */
    @Test
    void shouldNotObjectBecauseOfAStaleResponse() {
        // Given
        seen.answered("pg1", "c").aged("pg1", Duration.ofMillis(1001));

        // When, Then
        assertThat(veto()).isEmpty();
    }

    private Optional<CandidateChoice.Outcome.Refused> veto() {
        dataLoss.recordPrimaryPosition(
                Fixtures.topology(none),
                new EvidenceBuilder().state("pg1", NodeStates.primary("0/10"), "c").evidence());
        return dataLoss.veto(spec, List.of(none), seen.evidence(), new Verdict.Dead(), "pg1");
    }
}

package io.pgbaton.coordinator.domain.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EvidenceTest {

    /**
     * After a planned switchover the old primary is still running, and was observed as writable a
     * moment ago.
     */
    @Test
    void shouldDiscardObservationsOfANodeFromBeforeACutoff() {
        // Given
        Evidence evidence =
                new EvidenceBuilder()
                        .answered("pg1", "a", "b")
                        .aged("pg1", Duration.ofMillis(300))
                        .answered("pg2", "a")
                        .evidence();

        // When
        Evidence later = evidence.since("pg1", Duration.ofMillis(200));

        // Then
        assertThat(later.state("pg1")).isEmpty();
        assertThat(later.state("pg2")).isEqualTo(evidence.state("pg2"));
        assertThat(evidence.since("pg1", Duration.ofMillis(400)).state("pg1"))
                .isEqualTo(evidence.state("pg1"));
    }

    @Test
    void shouldReturnTheNewestFreshStateOfANode() {
        // Given
        Evidence evidence =
                new EvidenceBuilder()
                        .state("pg2", EvidenceBuilder.standby("streaming", 5L), "a")
                        .aged("pg2", Duration.ofMillis(500))
                        .state("pg2", EvidenceBuilder.fenced(), "b")
                        .silent("pg2", 100, "c")
                        .evidence();

        // When
        Optional<NodeState> state = evidence.state("pg2");

        // Then
        assertThat(state).contains(EvidenceBuilder.fenced());
    }

    @Test
    void shouldReturnNoStateForANodeThatReportedNone() {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder().outcome("pg2", ProbeOutcome.ANSWERED, 1, 0, "a");

        // When
        Optional<NodeState> state = seen.evidence().state("pg2");

        // Then
        assertThat(state).isEmpty();
    }

    @Test
    void shouldTakeTheMedianLatencyOfTheSlowestNodeThatAnswers() {
        // Given: pg1 answers in 900, 1 and 1 ms; pg3 does not answer; pg4's answer is stale.
        Evidence evidence =
                new EvidenceBuilder()
                        .answered("pg1", "a", "b", "c")
                        .latency("pg1", 900)
                        .answered("pg1", "b", "c")
                        .answered("pg2", "a")
                        .latency("pg2", 40)
                        .silent("pg3", 100, "a")
                        .latency("pg3", 2000)
                        .answered("pg4", "a")
                        .latency("pg4", 2000)
                        .aged("pg4", Duration.ofMinutes(1))
                        .evidence();

        // Then
        assertThat(evidence.slowestLatency()).isEqualTo(Duration.ofMillis(40));
        assertThat(evidence.without(List.of("pg2")).slowestLatency())
                .isEqualTo(Duration.ofMillis(1));
    }
}

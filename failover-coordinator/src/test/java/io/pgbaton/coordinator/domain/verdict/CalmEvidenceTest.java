package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.HeartbeatOutcome;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CalmEvidenceTest {

    private final EvidenceBuilder healthy =
            new EvidenceBuilder().answered("pg1", "a", "b", "c").streaming("pg2", "pg3");

    @Test
    void shouldBeValidForFourSeconds() {
        healthy.aged("pg2", Duration.ofMillis(4000)).aged("pg3", Duration.ofMillis(4001));

        Evidence calm = CalmEvidence.of(healthy.evidence(), "pg1").orElseThrow();

        assertThat(calm.state("pg2")).isPresent();
        assertThat(calm.state("pg3")).isEmpty();
    }

    @Test
    void shouldBeCalmAgainWhileAStandbyStaysDown() {
        healthy.silent("pg3", 15_000, "a", "b", "c");

        assertThat(CalmEvidence.of(healthy.evidence(), "pg1")).isPresent();
    }

    @Test
    void shouldNotBeCalmWhileThePrimaryIsDownAndAnotherNodeAcceptsWrites() {
        healthy.silent("pg3", 15_000, "a", "b", "c");

        assertThat(CalmEvidence.of(healthy.evidence(), "pg3")).isEmpty();
    }

    static Stream<UnaryOperator<EvidenceBuilder>> signsOfFailure() {
        return Stream.of(
                seen -> seen.refused("pg1", 1, 0, "a"),
                seen -> seen.silent("pg1", 0, "c"),
                seen -> seen.restarting("pg1", 0, "b"),
                seen -> seen.silent("pg1", 60_000, "c"),
                seen -> seen.silent("pg3", 14_000, "a"),
                seen -> seen.state("pg2", EvidenceBuilder.standby(null, null), "a"),
                seen -> seen.state("pg2", EvidenceBuilder.standby("streaming", 2001L), "a"),
                seen -> seen.heartbeats("pg1", HeartbeatOutcome.UNANSWERED, 0, "b"),
                seen -> seen.answered("pg2", "c"));
    }

    @ParameterizedTest
    @MethodSource("signsOfFailure")
    void shouldEndWithOneSignOfAFailure(UnaryOperator<EvidenceBuilder> sign) {
        assertThat(CalmEvidence.of(sign.apply(healthy).evidence(), "pg1")).isEmpty();
    }
}

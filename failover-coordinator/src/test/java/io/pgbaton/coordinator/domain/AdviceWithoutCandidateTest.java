package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the advice about what an automatic failover would do when there is no obvious candidate.
 */
class AdviceWithoutCandidateTest {

    private static final List<QuorumRule> RULES = List.of(Fixtures.rule(3, "pg1", 1, "pg2", "pg3"));

    /**
     * The dry check (step 0) finds a promotable voter, but that voter has less WAL than one that is
     * not promotable.
     */
    @Test
    void shouldReportThatNoNodeWouldBePromoted() {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder()
                        .state("pg2", NodeStates.disconnectedStandby("0/3000001"), "a")
                        .state("pg3", NodeStates.disconnectedStandby("0/3000000"), "a");

        // When
        Advice advice = of(Fixtures.specNeverPromoting(3, "pg2"), seen);

        // Then
        assertThat(advice.text()).isEqualTo("a failover would find no standby to promote");
        assertThat(advice.nodes())
                .containsEntry("pg2", "has promotable: false")
                .containsEntry("pg3", "is behind pg2: 0/3000000 < 0/3000001");
    }

    @Test
    void shouldReportWhichNodesWouldFollow() {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder()
                        .state("pg2", NodeStates.disconnectedStandby("0/3000000"), "a")
                        .state("pg3", NodeStates.disconnectedStandby("0/3000000"), "a");

        // When
        Advice advice = of(Fixtures.spec(3), seen);

        // Then
        assertThat(advice.text()).isEqualTo("pgbaton would fail over from pg1 to pg2");
        assertThat(advice.nodes())
                .containsOnlyKeys("pg2", "pg3")
                .containsEntry("pg3", "would follow the new primary");
    }

    /** The WAL position of a node that is not a voter, or not a standby, is not compared. */
    @Test
    void shouldIgnoreNodesThatAreNotVotersOrNotStandbys() {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder()
                        .state("pg2", NodeStates.disconnectedStandby("0/3000000"), "a")
                        .state("pg3", NodeStates.disconnectedStandby("0/3000000"), "a")
                        .state("pg4", NodeStates.disconnectedStandby("0/9000000"), "a")
                        .state("pg5", NodeStates.primary("0/9000000"), "a");
        List<QuorumRule> rules =
                List.of(RULES.getFirst(), Fixtures.rule(4, "pg4", 2, "pg2", "pg3", "pg5"));

        // When
        Advice advice =
                Advice.of(Fixtures.spec(5), Fixtures.topology(3, 1), rules, seen.evidence());

        // Then
        assertThat(advice.nodes()).containsOnlyKeys("pg2", "pg3");
    }

    private static Advice of(ClusterSpec spec, EvidenceBuilder seen) {
        return Advice.of(spec, Fixtures.topology(3, 1), RULES, seen.evidence());
    }
}

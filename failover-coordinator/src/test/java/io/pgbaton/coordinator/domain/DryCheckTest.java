package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DryCheckTest {

    private static final ClusterSpec THREE = Fixtures.spec(3);
    private static final List<QuorumRule> ANY_ONE =
            List.of(Fixtures.rule(3, "pg1", 1, "pg2", "pg3"));

    @Test
    void shouldNotObjectWhenAllVotersAreReachable() {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder().refused("pg1", 2, 100, "a", "b", "c").cutOff("pg2", "pg3");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(THREE, ANY_ONE, seen);

        // Then
        assertThat(veto).isEmpty();
    }

    @Test
    void shouldObjectWhenAVoterIsUnreachable() {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder().cutOff("pg2").silent("pg3", 9000, "a", "b", "c");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(THREE, ANY_ONE, seen);

        // Then
        assertTooFewReachable(veto, "pg3", "is unreachable");
    }

    @Test
    void shouldObjectOnStaleEvidence() {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder().cutOff("pg2", "pg3").aged("pg3", Duration.ofMillis(1001));

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(THREE, ANY_ONE, seen);

        // Then
        assertTooFewReachable(veto, "pg3", "is unreachable");
    }

    @Test
    void shouldNotCountANodeThatIsNoStandby() {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder().cutOff("pg2").state("pg3", EvidenceBuilder.fenced(), "a");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(THREE, ANY_ONE, seen);

        // Then
        assertTooFewReachable(veto, "pg3", "is not a standby");
    }

    @Test
    void shouldTolerateOneUnreachableVoterOfThreeWhenTwoMustAcknowledge() {
        // Given
        List<QuorumRule> rules = List.of(Fixtures.rule(3, "pg1", 2, "pg2", "pg3", "pg4"));
        EvidenceBuilder seen = new EvidenceBuilder().cutOff("pg2", "pg3");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(Fixtures.spec(4), rules, seen);

        // Then
        assertThat(veto).isEmpty();
    }

    @Test
    void shouldNotTolerateOneUnreachableVoterOfThreeWhenOneAcknowledges() {
        // Given
        List<QuorumRule> rules = List.of(Fixtures.rule(3, "pg1", 1, "pg2", "pg3", "pg4"));
        EvidenceBuilder seen = new EvidenceBuilder().cutOff("pg2", "pg3");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(Fixtures.spec(4), rules, seen);

        // Then
        assertTooFewReachable(veto, "pg4", "is unreachable");
    }

    /** V7: the unsealed rule of an epoch that was abandoned counts as well. */
    @Test
    void shouldObjectWhenAVoterOfAnUnsealedRuleIsUnreachable() {
        // Given
        List<QuorumRule> rules =
                List.of(
                        Fixtures.rule(3, "pg1", 2, "pg2", "pg3", "pg4"),
                        Fixtures.rule(4, "pg2", 1, "pg3", "pg4"));
        EvidenceBuilder seen = new EvidenceBuilder().cutOff("pg2", "pg3");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(Fixtures.spec(4), rules, seen);

        // Then
        assertThat(veto.map(CandidateChoice.Outcome.Refused::veto))
                .contains(Veto.TOO_FEW_REACHABLE);
    }

    @Test
    void shouldObjectWhenNoNodeMayBePromoted() {
        // Given
        ClusterSpec spec = Fixtures.specNeverPromoting(3, "pg2", "pg3");
        EvidenceBuilder seen = new EvidenceBuilder().cutOff("pg2", "pg3");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(spec, ANY_ONE, seen);

        // Then
        assertThat(veto)
                .contains(
                        new CandidateChoice.Outcome.Refused(
                                Veto.NO_CANDIDATE,
                                Map.of(
                                        "pg2",
                                        "has promotable: false",
                                        "pg3",
                                        "has promotable: false")));
    }

    /**
     * A node that is in no quorum rule is never chosen, so it does not justify fencing the primary.
     */
    @Test
    void shouldObjectWhenOnlyANonVoterMayBePromoted() {
        // Given
        ClusterSpec spec = Fixtures.specNeverPromoting(4, "pg2", "pg3");
        EvidenceBuilder seen = new EvidenceBuilder().cutOff("pg2", "pg3", "pg4");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = check(spec, ANY_ONE, seen);

        // Then
        assertThat(veto)
                .contains(
                        new CandidateChoice.Outcome.Refused(
                                Veto.NO_CANDIDATE,
                                Map.of(
                                        "pg2", "has promotable: false",
                                        "pg3", "has promotable: false",
                                        "pg4", "is not a voter")));
    }

    /** {@code failover.region: same} restricts only automatic failovers. */
    @Test
    void shouldObjectOnlyToAutomaticFailoverIfNoCandidateIsInTheSameRegion() {
        // Given
        ClusterSpec spec =
                FailoverSpecs.with(
                        Fixtures.spec(
                                Fixtures.node("pg1", "eu", 100),
                                Fixtures.node("pg2", "us", 100),
                                Fixtures.node("pg3", "us", 100)),
                        ClusterSpec.Mode.AUTOMATIC,
                        ClusterSpec.Region.SAME);
        Evidence evidence = new EvidenceBuilder().cutOff("pg2", "pg3").evidence();

        // Then
        assertThat(DryCheck.checkAutomatic(spec, ANY_ONE, evidence, "pg1", "pg1"))
                .hasValueSatisfying(
                        refused -> assertThat(refused.veto()).isEqualTo(Veto.NO_CANDIDATE));
        assertThat(DryCheck.check(spec, ANY_ONE, evidence, "pg1")).isEmpty();
    }

    @Test
    void shouldNotCountTheNodeThatIsReplaced() {
        // Given
        List<QuorumRule> rules = List.of(Fixtures.rule(3, "pg1", 1, "pg2"));
        EvidenceBuilder seen = new EvidenceBuilder().cutOff("pg2", "pg3");

        // When
        Optional<CandidateChoice.Outcome.Refused> veto =
                DryCheck.check(THREE, rules, seen.evidence(), "pg2");

        // Then
        assertThat(veto.map(CandidateChoice.Outcome.Refused::veto))
                .contains(Veto.TOO_FEW_REACHABLE);
    }

    private static void assertTooFewReachable(
            Optional<CandidateChoice.Outcome.Refused> veto, String node, String why) {
        assertThat(veto)
                .contains(
                        new CandidateChoice.Outcome.Refused(
                                Veto.TOO_FEW_REACHABLE, Map.of(node, why)));
    }

    private static Optional<CandidateChoice.Outcome.Refused> check(
            ClusterSpec spec, List<QuorumRule> rules, EvidenceBuilder seen) {
        return DryCheck.check(spec, rules, seen.evidence(), "pg1");
    }
}

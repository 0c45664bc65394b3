package io.pgbaton.coordinator.domain;

import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.DESCENDANT;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.OF_PG2;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.SEALED;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.UNTOUCHED;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.at;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.begun;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.given;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.journal;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.record;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.unsealed;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what the standbys' WAL proves about a lost candidate. Epoch 3 is sealed with pg1 as the
 * primary. pg2 was the candidate of epoch 4, which was abandoned.
 */
class AbandonedEpochsTest {
    private static final List<String> NODES = List.of("pg1", "pg2", "pg3");

    /** Covers dead end H4. */
    @Test
    void shouldRequireOnlyTheCandidatesRuleForANodeThatHasItsMarker() {
        // When
        List<QuorumRule> rules = unsealed(given(4, OF_PG2)).rules(List.of(DESCENDANT));

        // Then
        assertThat(rules).containsExactly(OF_PG2);
    }

    @Test
    void shouldRequireAllRulesIfDescentIsNotProven() {
        // Given
        AbandonedEpochs unsealed = unsealed(given(4, OF_PG2));
        Revoked switchedOnly = at("pg3", 3, "pg1", 2);
        Revoked anothersMarker = at("pg3", 4, "pg9", 2);
        Revoked noVoter = at("pg5", 4, "pg2", 2);

        // When
        List<List<QuorumRule>> rules =
                List.of(
                        unsealed.rules(List.of(UNTOUCHED)),
                        unsealed.rules(List.of(switchedOnly)),
                        unsealed.rules(List.of(anothersMarker)),
                        unsealed.rules(List.of(noVoter)),
                        unsealed.rules(List.of()));

        // Then
        assertThat(rules).allSatisfy(all -> assertThat(all).containsExactly(SEALED, OF_PG2));
    }

    /**
     * A later candidate may have acknowledged commits that the first candidate's descendant lacks.
     */
    @Test
    void shouldRequireTheRulesOfLaterEpochsToo() {
        // Given
        QuorumRule ofPg4 = Fixtures.rule(5, "pg4", 1, "pg5");
        AbandonedEpochs unsealed = unsealed(given(4, OF_PG2), given(5, ofPg4));

        // When
        List<QuorumRule> tooFew = unsealed.rules(List.of(DESCENDANT));
        List<QuorumRule> enough = unsealed.rules(List.of(DESCENDANT, at("pg5", 3, "pg1", 1)));

        // Then
        assertThat(tooFew).containsExactly(SEALED, OF_PG2, ofPg4);
        assertThat(enough).containsExactly(OF_PG2, ofPg4);
    }

    /** In a forced failover, the operator may have waived voters that had more WAL. */
    @Test
    void shouldNotContinueFromAForcedFailover() {
        // Given
        Journal ordered =
                journal(4, OF_PG2)
                        .withStep(new Journal.Step(Journal.FORCED_STEP, Fixtures.NOW, 0, "ada"));

        // When
        AbandonedEpochs unsealed = unsealed(record(4, OF_PG2, ordered));

        // Then
        assertThat(unsealed.rules(List.of(DESCENDANT))).containsExactly(SEALED, OF_PG2);
        assertThat(unsealed.candidates()).isEmpty();
    }

    /** A candidate with n = 0 may have acknowledged commits without any standby. */
    @Test
    void shouldNotTreatDescentAsProofWithoutAcknowledgements() {
        // Given
        QuorumRule none = Fixtures.rule(4, "pg2", 0, "pg3");

        // When
        AbandonedEpochs unsealed = unsealed(given(4, none));

        // Then
        assertThat(unsealed.rules(List.of(DESCENDANT))).containsExactly(SEALED, none);
        assertThat(unsealed.mayReadopt("pg1", List.of(UNTOUCHED), NODES, Set.of())).isFalse();
    }

    @Test
    void shouldAllowReadoptionIfNoOtherCandidateWasChosen() {
        // When
        boolean leaves = unsealed().mayReadopt("pg1", List.of(), NODES, Set.of());

        // Then
        assertThat(leaves).isTrue();
    }

    /** Covers dead end H2. */
    @Test
    void shouldAllowReadoptionIfTheCandidateIsProvenVoid() {
        // Given
        AbandonedEpochs unsealed = unsealed(given(4, OF_PG2));

        // When
        boolean unheard = unsealed.mayReadopt("pg1", List.of(), NODES, Set.of());
        boolean proven = unsealed.mayReadopt("pg1", List.of(UNTOUCHED), NODES, Set.of());
        boolean followed = unsealed.mayReadopt("pg1", List.of(DESCENDANT), NODES, Set.of());
        boolean switched =
                unsealed.mayReadopt("pg1", List.of(at("pg3", 3, "pg1", 2)), NODES, Set.of());
        boolean another =
                unsealed.mayReadopt(
                        "pg1", List.of(UNTOUCHED, at("pg4", 4, "pg2", 2)), NODES, Set.of());

        // Then
        assertThat(List.of(proven, unheard, followed, switched, another))
                .containsExactly(true, false, false, false, false);
    }

    /**
     * H9: the old primary is a voter in the candidate's rule. As long as it runs as a primary, it
     * has followed no candidate.
     */
    @Test
    void shouldCountAnUnchangedOldPrimaryAsAVoterOfTheCandidate() {
        // Given
        AbandonedEpochs unsealed = unsealed(given(4, Fixtures.rule(4, "pg2", 1, "pg1", "pg3")));

        // When
        boolean gone = unsealed.mayReadopt("pg1", List.of(UNTOUCHED), NODES, Set.of());
        boolean persists = unsealed.mayReadopt("pg1", List.of(UNTOUCHED), NODES, Set.of("pg1"));

        // Then
        assertThat(List.of(gone, persists)).containsExactly(false, true);
    }

    /**
     * If an unreachable node had followed the candidate, it would later rank above everything that
     * the old primary has written since.
     */
    @Test
    void shouldNotProveACandidateVoidWhileANodeIsUnreachable() {
        // When
        boolean leaves =
                unsealed(given(4, OF_PG2))
                        .mayReadopt(
                                "pg1",
                                List.of(UNTOUCHED),
                                List.of("pg1", "pg2", "pg3", "pg4"),
                                Set.of());

        // Then
        assertThat(leaves).isFalse();
    }

    /**
     * The old primary's marker would wait for the candidate, and the candidate's rejoin would wait
     * for the seal.
     */
    @Test
    void shouldNotAllowReadoptionIfThePrimarysRuleNeedsACandidate() {
        // Given
        QuorumRule both = Fixtures.rule(3, "pg1", 2, "pg2", "pg3");

        // When
        boolean leaves =
                new AbandonedEpochs(Fixtures.topology(both), List.of(given(4, OF_PG2)))
                        .mayReadopt("pg1", List.of(UNTOUCHED), NODES, Set.of());

        // Then
        assertThat(leaves).isFalse();
    }

    /**
     * H7: a candidate that was killed in mid-promotion can never become the primary, and is rebuilt
     * before the seal.
     */
    @Test
    void shouldAllowReadoptionIfTheRuleNeedsACandidateKilledInMidPromotion() {
        // Given
        QuorumRule both = Fixtures.rule(3, "pg1", 2, "pg2", "pg3");

        // When
        boolean leaves =
                new AbandonedEpochs(Fixtures.topology(both), List.of(given(4, OF_PG2)))
                        .mayReadopt("pg1", List.of(UNTOUCHED), NODES, Set.of("pg2"));

        // Then
        assertThat(leaves).isTrue();
    }

    /**
     * A re-adopted primary acknowledges commits on the sealed timeline, so the absence of a
     * timeline switch proves nothing.
     */
    @Test
    void shouldNeverProveAReadoptionVoid() {
        // Given
        QuorumRule back = Fixtures.rule(5, "pg1", 1, "pg2", "pg3");
        Journal readopting =
                begun(5).withPhase(RecoveryPhase.READOPTING).withPhase(RecoveryPhase.ABANDONED);
        AbandonedEpochs unsealed = unsealed(given(4, OF_PG2), record(5, back, readopting));

        // When
        boolean itself = unsealed.mayReadopt("pg1", List.of(), NODES, Set.of());
        boolean anybody =
                unsealed.mayReadopt(
                        "pg7", List.of(UNTOUCHED, at("pg2", 3, "pg1", 1)), NODES, Set.of());

        // Then
        assertThat(itself).isTrue();
        assertThat(anybody).isFalse();
        assertThat(unsealed.candidates()).isEmpty();
    }

    @Test
    void shouldNameTheNewestCandidate() {
        // Given
        QuorumRule later = Fixtures.rule(5, "pg3", 1, "pg4");

        // When
        AbandonedEpochs unsealed = unsealed(given(5, later), given(4, OF_PG2));

        // Then
        assertThat(unsealed.candidates())
                .extracting(Journal.Candidate::node)
                .containsExactly("pg3");
    }

    /**
     * I2: the same n with more voters is a weaker rule, which only has to be recorded and needs no
     * confirmation.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldWidenARuleToAllEligibleVoters(int n) {
        // Given
        QuorumRule rule = Fixtures.rule(4, "pg2", n, "pg3", "pg4");

        // When
        QuorumRule widened =
                AbandonedEpochs.widened(
                        Fixtures.specNeverPromoting(5, "pg4", "pg5"),
                        rule,
                        new Epoch(6),
                        _ -> false);

        // Then
        assertThat(widened).isEqualTo(Fixtures.rule(6, "pg2", n, "pg1", "pg3", "pg4"));
    }
}

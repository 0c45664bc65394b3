package io.pgbaton.coordinator.domain;

import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.DESCENDANT;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.OF_PG2;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.SEALED;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.UNTOUCHED;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.at;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.given;
import static io.pgbaton.coordinator.domain.AbandonedEpochsFixture.unsealed;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests H4: which WAL proves that a standby descends from a candidate, and which quorum rules must
 * then still be satisfied.
 */
class DescentTest {

    private static final Revoked THE_CANDIDATE = at("pg2", 4, "pg2", 2);

    /**
     * No rule needs to be dropped: R has every commit that was acknowledged under any of the rules.
     */
    @Test
    void shouldRequireAllRulesIfEnoughVotersAreRevokedForAll() {
        // When
        List<QuorumRule> rules =
                unsealed(given(4, OF_PG2)).rules(List.of(DESCENDANT, THE_CANDIDATE));

        // Then
        assertThat(rules).containsExactly(SEALED, OF_PG2);
    }

    /**
     * The second candidate was chosen with enough revoked voters, so it has every commit that the
     * first one acknowledged.
     */
    @Test
    void shouldNotRequireTheRulesOfEpochsBeforeTheOneThatItDescendsFrom() {
        // Given
        QuorumRule ofPg4 = Fixtures.rule(5, "pg4", 1, "pg5");
        AbandonedEpochs unsealed = unsealed(given(4, OF_PG2), given(5, ofPg4));

        // When
        List<QuorumRule> rules = unsealed.rules(List.of(at("pg5", 5, "pg4", 2)));

        // Then
        assertThat(rules).containsExactly(ofPg4);
    }

    /**
     * pg5 followed the candidate pg2, but is not a voter. pg3 is a voter, and did not follow it.
     */
    @Test
    void shouldNotTreatANonVotersMarkerAsProofOfDescent() {
        // Given
        Revoked noVoter = at("pg5", 4, "pg2", 2);

        // When
        List<QuorumRule> rules = unsealed(given(4, OF_PG2)).rules(List.of(UNTOUCHED, noVoter));

        // Then
        assertThat(rules).containsExactly(SEALED, OF_PG2);
    }

    /** pg2 was also the primary of epoch 2, and pg3 has been down since then. */
    @Test
    void shouldNotTreatTheCandidatesMarkerFromAnEarlierEpochAsProofOfDescent() {
        // Given
        Revoked away = at("pg3", 2, "pg2", 1);

        // When
        List<QuorumRule> rules = unsealed(given(4, OF_PG2)).rules(List.of(away));

        // Then
        assertThat(rules).containsExactly(SEALED, OF_PG2);
    }
}

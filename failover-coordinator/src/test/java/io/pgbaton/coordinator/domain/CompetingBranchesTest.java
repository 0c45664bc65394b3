package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests each condition of {@link Branches} with an example. pg1 was the primary of epoch 3. Two
 * candidates were then lost before their seal: pg2 of epoch 4 with the voter pg3, and pg4 of epoch
 * 5 with the voter pg5. Both began timeline 2, and pg3 has more WAL than pg5.
 */
class CompetingBranchesTest {

    private static final Branches.Result BY_POSITION = new Branches.Result(Map.of(), false);
    private static final Branches.Result SUPERSEDED =
            new Branches.Result(
                    Map.of("pg3", Objection.SUPERSEDED_BRANCH.text("pg4", new Epoch(5))), false);
    private static final Branches.Result UNDECIDED =
            new Branches.Result(
                    Map.of("pg3", Objection.UNKNOWN_BRANCH.text("pg4", new Epoch(5))), true);

    private final Map<Integer, EpochRecord> epochs = new TreeMap<>();
    private Revoked furthest = voter("pg3", 3, "pg1", 500, 2, 2000);
    private Revoked rival = voter("pg5", 3, "pg1", 500, 2, 1500);

    CompetingBranchesTest() {
        promoted(4, "pg2", 1, "pg3");
        promoted(5, "pg4", 1, "pg5");
    }

    @Test
    void shouldExcludeTheFurthestVoterIfALaterCandidateSupersededItsBranch() {
        assertThat(result()).isEqualTo(SUPERSEDED);
    }

    @Test
    void shouldExcludeAVoterThatHasTheMarkerOfTheEarlierCandidate() {
        // Given
        furthest = voter("pg3", 4, "pg2", 1100, 2, 2000);

        // Then
        assertThat(result()).isEqualTo(SUPERSEDED);
    }

    @Test
    void shouldExcludeAVoterOfTheEarlierBranchAtTheSamePosition() {
        // Given
        rival = voter("pg5", 3, "pg1", 500, 2, 2000);
        promoted(4, "pg2", 1, "pg1");

        // Then
        assertThat(result()).isEqualTo(SUPERSEDED);
    }

    @ParameterizedTest
    @CsvSource({"5, pg4", "6, pg2", "4, pg4"})
    void shouldKeepAVoterWithAMarkerOfTheCandidateOrOfALaterEpoch(int epoch, String node) {
        // Given
        furthest = voter("pg3", epoch, node, 1100, 2, 2000);

        // Then
        assertThat(result()).isEqualTo(BY_POSITION);
    }

    @Test
    void shouldKeepAVoterThatWasComparedWithTheLaterCandidate() {
        // Given
        promoted(5, "pg4", 1, "pg3", "pg5");

        // Then
        assertThat(result()).isEqualTo(BY_POSITION);
    }

    @Test
    void shouldKeepAVoterIfOnlyOneCandidateCanHaveBegunItsTimeline() {
        // Given
        epochs.remove(4);

        // Then
        assertThat(result()).isEqualTo(BY_POSITION);
    }

    @ParameterizedTest
    @CsvSource({
        // The rival has no promotion after its marker.
        "pg5, 3, 1100, 2",
        "pg5, 3, 500, 1",
        // The rival's marker is older than the sealed epoch.
        "pg5, 2, 500, 2",
        // The rival is not a voter of either candidate.
        "pg1, 3, 500, 2"
    })
    void shouldKeepTheFurthestVoterIfNoOtherCanHaveAcknowledgedACommit(
            String node, int marker, long markerLsn, int timeline) {
        // Given
        rival = voter(node, marker, "pg1", markerLsn, timeline, 1500);

        // Then
        assertThat(result()).isEqualTo(BY_POSITION);
    }

    /** Such a rule does not prove that its voters were revoked when the candidate was chosen. */
    @Test
    void shouldNotDecideIfTheLaterRuleNamesTheOldPrimary() {
        // Given
        promoted(5, "pg4", 1, "pg1", "pg5");

        // Then
        assertThat(result()).isEqualTo(UNDECIDED);
    }

    @Test
    void shouldNotDecideIfTheLaterCandidateLeftAnUnsealedTimeline() {
        // Given
        promoted(5, "pg4", 2, "pg5");
        furthest = voter("pg3", 3, "pg1", 500, 3, 2000);
        rival = voter("pg5", 3, "pg1", 500, 3, 1500);

        // Then
        assertThat(result()).isEqualTo(UNDECIDED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotDecideIfALaterPrimaryMayHaveAcknowledgedCommits(boolean readoption) {
        // Given
        if (readoption) {
            epochs.put(
                    6, AbandonedEpochsFixture.record(6, Fixtures.rule(6, "pg1", 1, "pg3"), null));
        } else {
            promoted(6, "pg2", 1, "pg3");
        }

        // Then
        assertThat(result()).isEqualTo(UNDECIDED);
    }

    private Branches.Result result() {
        return new Branches(Fixtures.spec(5), Fixtures.topology(5, 2), epochs.values())
                .of(List.of(rival, furthest));
    }

    /**
     * Records an epoch whose candidate left the given timeline and may have acknowledged commits.
     */
    private void promoted(int epoch, String candidate, int timeline, String... voters) {
        QuorumRule rule = Fixtures.rule(epoch, candidate, 1, voters);
        Journal journal =
                AbandonedEpochsFixture.begun(epoch)
                        .withCandidate(
                                new Journal.Candidate(
                                        candidate, rule, new Fork(timeline, new Lsn(1000), null)),
                                Map.of());
        epochs.put(epoch, AbandonedEpochsFixture.record(epoch, rule, journal));
    }

    /** Returns a revoked voter whose timeline switches, if it has any, are at LSN 1000. */
    private static Revoked voter(
            String node, int marker, String markedBy, long markerLsn, int timeline, long end) {
        List<TimelineHistory.Switch> switches =
                IntStream.range(1, timeline)
                        .mapToObj(left -> new TimelineHistory.Switch(left, new Lsn(1000)))
                        .toList();
        WalPosition position =
                new WalPosition(
                        new Marker(new Epoch(marker), markedBy, new Lsn(markerLsn)),
                        new TimelineHistory(timeline, switches),
                        new Lsn(end));
        return CandidateChoiceFixture.revoked(node, position, "7000", 170011, false);
    }
}

package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests epochs that were abandoned before any standby was repointed to their candidate
 * (docs/design/decisions/0045).
 */
class UnfollowedEpochTest {

    private static final Epoch SEALED = new Epoch(3);

    @Test
    void shouldHaveAcknowledgedNothingIfNoStandbyWasRepointedToItsCandidate() {
        // When
        EpochRecord unfollowed = givenUp(4, "pg2", 1, RecoveryPhase.PROMOTING);
        EpochRecord followed = givenUp(4, "pg2", 1, RecoveryPhase.SEALING);
        EpochRecord alone = givenUp(4, "pg2", 0, RecoveryPhase.PROMOTING);
        EpochRecord open = record(4, rule(4, "pg2", 1), EpochRecord.Outcome.BEGUN, null);
        EpochRecord unchosen = record(4, null, EpochRecord.Outcome.BEGUN, null);

        // Then
        assertThat(List.of(unfollowed, unchosen)).noneMatch(EpochRecord::mayHaveAcknowledged);
        assertThat(List.of(followed, alone, open)).allMatch(EpochRecord::mayHaveAcknowledged);
    }

    @Test
    void shouldLetTheLastFollowedCandidateAndLaterOnesContinue() {
        // Given
        EpochRecord first = givenUp(4, "pg2", 1, RecoveryPhase.SEALING);
        EpochRecord second = givenUp(5, "pg3", 1, RecoveryPhase.SEALING);
        EpochRecord third = givenUp(6, "pg4", 1, RecoveryPhase.PROMOTING);

        // When
        List<Journal.Candidate> candidates =
                EpochRecord.candidatesWithAllCommits(List.of(second, third, first), SEALED);

        // Then
        assertThat(candidates).extracting(Journal.Candidate::node).containsExactly("pg4", "pg3");
    }

    @Test
    void shouldNotLetACandidateContinueWhoseEpochProvesNothing() {
        // Given
        Journal ordered =
                chosen(5, "pg3", 1)
                        .withStep(new Journal.Step(Journal.FORCED_STEP, Instant.EPOCH, 0, "ada"))
                        .withPhase(RecoveryPhase.SEALING)
                        .abandoned(Instant.EPOCH);
        EpochRecord earlier = givenUp(4, "pg2", 1, RecoveryPhase.PROMOTING);
        EpochRecord byOrder = record(5, rule(5, "pg3", 1), EpochRecord.Outcome.ABANDONED, ordered);
        EpochRecord ended = givenUp(3, "pg4", 1, RecoveryPhase.PROMOTING);

        // Then
        assertThat(EpochRecord.candidatesWithAllCommits(List.of(earlier, byOrder), SEALED))
                .isEmpty();
        assertThat(EpochRecord.candidatesWithAllCommits(List.of(ended), SEALED)).isEmpty();
    }

    @Test
    void shouldReturnTheRuleWhoseVotersMustAcknowledgeTheMarker() {
        // Given
        QuorumRule current = rule(3, "pg1", 1);
        Journal promoting = chosen(4, "pg2", 1);
        Journal readopting = begun(4).withPhase(RecoveryPhase.READOPTING);

        // Then
        assertThat(promoting.markerRule(current)).isEmpty();
        assertThat(promoting.withPhase(RecoveryPhase.SEALING).markerRule(current))
                .contains(rule(4, "pg2", 1));
        assertThat(readopting.markerRule(current)).contains(current);
    }

    private static EpochRecord givenUp(long epoch, String candidate, int n, RecoveryPhase phase) {
        Journal chosen = chosen(epoch, candidate, n);
        Journal last = phase == RecoveryPhase.PROMOTING ? chosen : chosen.withPhase(phase);
        return record(
                epoch,
                rule(epoch, candidate, n),
                EpochRecord.Outcome.ABANDONED,
                last.abandoned(Instant.EPOCH));
    }

    private static EpochRecord record(
            long epoch,
            @Nullable QuorumRule rule,
            EpochRecord.Outcome outcome,
            @Nullable Journal journal) {
        return new EpochRecord(new Epoch(epoch), outcome, rule, journal, List.of());
    }

    private static Journal chosen(long epoch, String candidate, int n) {
        return begun(epoch)
                .withCandidate(
                        new Journal.Candidate(
                                candidate,
                                rule(epoch, candidate, n),
                                new Fork(1, new Lsn(1000), null)),
                        Map.of());
    }

    private static Journal begun(long epoch) {
        return Journal.begin(
                new Epoch(epoch), 42, Journal.Kind.FAILOVER, "pg1", "dead", Instant.EPOCH);
    }

    private static QuorumRule rule(long epoch, String primary, int n) {
        return new QuorumRule(new Epoch(epoch), primary, new TreeSet<>(List.of("pg5")), n);
    }
}

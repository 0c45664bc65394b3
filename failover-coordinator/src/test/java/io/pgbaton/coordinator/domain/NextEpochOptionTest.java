package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Tests when an open epoch is worth abandoning. pg1 was the primary of epoch 3, pg2 is the
 * candidate of epoch 4, and pg3 is the voter in pg2's rule.
 */
class NextEpochOptionTest {

    private static final QuorumRule RULE = Fixtures.rule(4, "pg2", 1, "pg3");

    private final EvidenceBuilder seen = new EvidenceBuilder();

    /**
     * H2, H4: the remaining nodes satisfy the candidate's rule, so their WAL shows whether it
     * acknowledged anything.
     */
    @Test
    void shouldAbandonALostCandidateWhoseVotersAreReachable() {
        // Given
        seen.cutOff("pg3");

        // Then
        assertThat(of(RULE, RecoveryPhase.PROMOTING))
                .hasValueSatisfying(says("pg2 is unreachable or not promoted"));
        assertThat(of(RULE, RecoveryPhase.SEALING))
                .hasValueSatisfying(says("pg2 is unreachable or not promoted"));
    }

    /** H7: the candidate was killed in mid-promotion, and is writable on the old timeline. */
    @Test
    void shouldAbandonACandidateThatWritesOnTheOldTimeline() {
        // Given
        seen.cutOff("pg3");
        seen.answered("pg2", "a", "b", "c");

        // Then
        assertThat(of(RULE, RecoveryPhase.PROMOTING))
                .hasValueSatisfying(says("pg2 was killed during its promotion"));
    }

    /**
     * The candidate was rebuilt as a standby of another WAL history, so it will never accept
     * writes.
     */
    @Test
    void shouldAbandonACandidateThatIsAStandbyOnANewerTimeline() {
        // Given
        seen.cutOff("pg3");
        seen.state("pg2", onTheNewTimeline(true), "a", "b", "c");

        // Then
        assertThat(of(RULE, RecoveryPhase.SEALING))
                .hasValueSatisfying(says("pg2 is unreachable or not promoted"));
    }

    @Test
    void shouldWaitForALostCandidateWhoseVotersAreLostToo() {
        // Given
        seen.cutOff("pg4");

        // Then
        assertThat(of(RULE, RecoveryPhase.PROMOTING)).isEmpty();
        assertThat(of(Fixtures.rule(4, "pg2", 1, "pg3", "pg4"), RecoveryPhase.SEALING)).isEmpty();
    }

    /** Covers dead end H3. */
    @Test
    void shouldTryAnotherRuleIfTheVotersOfAPromotedCandidateAreLost() {
        // Given
        seen.state("pg2", onTheNewTimeline(false), "a", "b", "c");

        // Then
        assertThat(of(RULE, RecoveryPhase.SEALING)).hasValueSatisfying(says("pg2 is waiting"));
        assertThat(of(RULE, RecoveryPhase.PROMOTING)).isEmpty();
    }

    @Test
    void shouldKeepAPromotedCandidateIfItsVotersAreReachableOrNoOthersExist() {
        // Given
        seen.state("pg2", onTheNewTimeline(false), "a", "b", "c");
        Optional<String> all =
                of(Fixtures.rule(4, "pg2", 1, "pg1", "pg3", "pg4"), RecoveryPhase.SEALING);

        // When
        seen.cutOff("pg3");

        // Then
        assertThat(all).isEmpty();
        assertThat(of(RULE, RecoveryPhase.SEALING)).isEmpty();
    }

    /** H9: the candidate rejects every standby, and the old primary is unchanged. */
    @Test
    void shouldReturnToTheOldPrimaryIfNoStandbyFollowsTheCandidate() {
        // Given
        QuorumRule rule = Fixtures.rule(4, "pg2", 1, "pg3", "pg4");
        seen.state("pg2", onTheNewTimeline(false), "a", "b", "c").cutOff("pg3", "pg4");
        Optional<String> withoutOldPrimary = back(rule, RecoveryPhase.SEALING);

        // When
        seen.answered("pg1", "a", "b", "c");

        // Then
        assertThat(withoutOldPrimary).isEmpty();
        assertThat(back(rule, RecoveryPhase.SEALING))
                .hasValueSatisfying(
                        says(
                                "no standby can replicate from pg2, so pg1 is reinstated as the primary"));
        assertThat(back(rule, RecoveryPhase.PROMOTING)).isEmpty();
    }

    /**
     * H9: a standby that follows the candidate may have acknowledged commits, and an unreachable
     * one may be following it.
     */
    @Test
    void shouldNotDemoteACandidateThatAStandbyMayFollow() {
        // Given
        QuorumRule rule = Fixtures.rule(4, "pg2", 1, "pg3", "pg4");
        seen.state("pg2", onTheNewTimeline(false), "a", "b", "c").answered("pg1", "a", "b", "c");
        seen.cutOff("pg3");
        Optional<String> unheard = back(rule, RecoveryPhase.SEALING);

        // When
        seen.streaming("pg4");

        // Then
        assertThat(unheard).isEmpty();
        assertThat(back(rule, RecoveryPhase.SEALING)).isEmpty();
    }

    /** A candidate with n = 0 may have acknowledged commits without any standby. */
    @Test
    void shouldWaitForACandidateThatNeedsNoAcknowledgement() {
        // Given
        seen.cutOff("pg3");

        // Then
        assertThat(of(Fixtures.rule(4, "pg2", 0, "pg3"), RecoveryPhase.SEALING)).isEmpty();
    }

    /**
     * A forced failover applies to one epoch. To abandon that epoch, the operator makes another
     * request.
     */
    @Test
    void shouldNotAbandonAForcedFailover() {
        // Given
        seen.cutOff("pg3");
        Journal ordered =
                begun().withStep(new Journal.Step(Journal.FORCED_STEP, Fixtures.NOW, 0, "ada"));

        // Then
        assertThat(of(ordered, RULE, RecoveryPhase.SEALING)).isEmpty();
    }

    @Test
    void shouldFindNoOptionWhileNoCandidateIsChosen() {
        // Given
        seen.cutOff("pg3");

        // When
        Optional<String> way =
                NextEpochOption.of(
                        Fixtures.spec(4),
                        Fixtures.topology(4, 1),
                        List.of(),
                        begun(),
                        seen.evidence());

        // Then
        assertThat(way).isEmpty();
    }

    @Test
    void shouldLetAPromotedCandidateDegradeOnlyIfNoOtherNodeIsReachable() {
        // Given
        ClusterSpec degrades =
                ClusterFiles.orders("pg%d", "10.0.0.%d", "  durability: { whenShort: degrade }\n");
        QuorumRule all = Fixtures.rule(4, "pg2", 1, "pg1", "pg3");
        Supplier<Optional<String>> option =
                () ->
                        NextEpochOption.of(
                                degrades,
                                Fixtures.topology(3, 1),
                                List.of(record(all)),
                                open(begun(), all, RecoveryPhase.SEALING),
                                seen.evidence());
        seen.state("pg2", onTheNewTimeline(false), "a", "b", "c");

        // When
        Optional<String> alone = option.get();
        seen.cutOff("pg3");

        // Then
        assertThat(alone).hasValueSatisfying(says("whenShort: degrade"));
        assertThat(option.get()).isEmpty();
    }

    private Optional<String> of(QuorumRule rule, RecoveryPhase phase) {
        return of(begun(), rule, phase);
    }

    private Optional<String> of(Journal begun, QuorumRule rule, RecoveryPhase phase) {
        return NextEpochOption.of(
                Fixtures.spec(4),
                Fixtures.topology(4, 1),
                List.of(record(rule)),
                open(begun, rule, phase),
                seen.evidence());
    }

    private Optional<String> back(QuorumRule rule, RecoveryPhase phase) {
        return NextEpochOption.rollBackToOldPrimary(
                Fixtures.spec(4),
                Fixtures.topology(4, 1),
                List.of(record(rule)),
                open(begun(Journal.Kind.SWITCHOVER).withPhase(RecoveryPhase.REVOKING), rule, phase),
                seen.evidence());
    }

    private static EpochRecord record(QuorumRule rule) {
        return new EpochRecord(new Epoch(4), EpochRecord.Outcome.BEGUN, rule, null, List.of());
    }

    private static Journal open(Journal begun, QuorumRule rule, RecoveryPhase phase) {
        Journal open =
                begun.withCandidate(
                        new Journal.Candidate("pg2", rule, new Fork(1, new Lsn(1000), null)),
                        Map.of());
        while (open.phase() != phase) {
            open = open.withPhase(RecoveryPhase.values()[open.phase().ordinal() + 1]);
        }
        return open;
    }

    private static Consumer<String> says(String what) {
        return text -> assertThat(text).contains(what);
    }

    private static Journal begun() {
        return begun(Journal.Kind.FAILOVER);
    }

    private static Journal begun(Journal.Kind kind) {
        return Journal.begin(new Epoch(4), 7, kind, "pg1", "dead", Instant.EPOCH);
    }

    private static NodeState onTheNewTimeline(boolean standby) {
        return new NodeState(
                standby, 2, null, null, null, false, false, "", null, "7000", 170011, List.of(),
                null, List.of(), Map.of(), null, null, null, null, null);
    }
}

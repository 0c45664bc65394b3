package io.pgbaton.coordinator.decider;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.NextStep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests what a decider does next. pg1 was the primary of epoch 4, and epoch 5 is open. */
class NextStepTest {

    private static final Epoch FIVE = new Epoch(5);
    private static final Duration SHORT = NextStep.STALL_TIMEOUT;
    private static final Duration LONG = SHORT.plusNanos(1);

    private final DeciderFixture fixture = new DeciderFixture("").healthy();

    private boolean promoting;

    @Test
    void shouldKeepAPromotionInProgressUntilItsOwnTimeout() {
        // Given: pg1 has become a standby, so the epoch could continue without its candidate
        fixture.answers("pg1", DeciderFixture.cutOff());
        Duration limit = fixture.context.spec().failover().promotionTimeout();
        assertThat(givenUp(promoting(), LONG, record(1))).isPresent();

        // When
        promoting = true;

        // Then
        assertThat(givenUp(promoting(), limit, record(1))).isEmpty();
        assertThat(givenUp(promoting(), limit.plusNanos(1), record(1))).isPresent();
    }

    @Test
    void shouldNotWaitForThePromotionOfACandidateThatIsGone() {
        // Given
        fixture.answers("pg1", DeciderFixture.cutOff());
        promoting = true;

        // When
        fixture.refuses("pg2");

        // Then
        assertThat(givenUp(promoting(), LONG, record(1))).isPresent();
    }

    /** An open recovery is continued first, even if the primary has been declared failed. */
    @Test
    void shouldContinueAnOpenRecoveryBeforeAnythingElse() {
        // When
        NextStep next = next(begun(), SHORT, true, fixture.topology("pg1"));

        // Then
        assertThat(next).isEqualTo(new NextStep.Resume(begun()));
    }

    @Test
    void shouldReplaceOnlyAFailedPrimary() {
        // Given
        Topology topology = fixture.topology("pg1");

        // Then
        assertThat(next(null, Duration.ZERO, true, topology)).isEqualTo(new NextStep.FailOver());
        assertThat(next(null, Duration.ZERO, false, topology)).isEqualTo(new NextStep.Keep());
    }

    @Test
    void shouldAbandonAnUnreachableOldPrimaryIfTheOtherNodesSuffice() {
        // Given
        fixture.refuses("pg1");

        // Then
        assertThat(givenUp(readopting(), SHORT))
                .contains("pg1 is unreachable or makes no progress; another node can be promoted");
    }

    @Test
    void shouldNeverAbandonAnEpochWithoutAnAlternative() {
        // Given
        fixture.refuses("pg1");
        fixture.refuses("pg3");

        // Then
        assertThat(givenUp(readopting(), LONG)).isEmpty();
    }

    @Test
    void shouldRetryAReachableOldPrimaryUntilFiveSecondsPassWithoutProgress() {
        assertThat(givenUp(readopting(), SHORT)).isEmpty();
        assertThat(givenUp(readopting(), LONG))
                .contains("pg1 is unreachable or makes no progress; another node can be promoted");
    }

    /**
     * Before a candidate is chosen, the epoch only needs enough revoked voters, so abandoning it
     * gains nothing.
     */
    @Test
    void shouldNotAbandonAnEpochWithoutAChosenCandidate() {
        // Given
        fixture.refuses("pg1");

        // Then
        assertThat(givenUp(begun(), LONG)).isEmpty();
    }

    /**
     * H2, H4: the alternative has fewer voters than I3 requires, so the current candidate is
     * retried first.
     */
    @Test
    void shouldAbandonALostCandidateOnlyAfterRetriesMadeNoProgress() {
        // Given
        fixture.answers("pg1", DeciderFixture.cutOff());
        fixture.refuses("pg2");

        // Then
        assertThat(givenUp(promoting(), SHORT, record(1))).isEmpty();
        assertThat(givenUp(promoting(), LONG, record(1)))
                .contains(
                        "pg2 is unreachable or not promoted; enough of its voters remain to continue without it");
    }

    /** A candidate with n = 0 may have acknowledged commits that no other node has. */
    @Test
    void shouldWaitForACandidateThatNeededNoVoter() {
        // Given
        fixture.refuses("pg1");

        // Then
        assertThat(givenUp(readopting(), LONG, record(0))).isEmpty();
    }

    /** The old primary is no longer fenced, and may be serving clients undetected. */
    @Test
    void shouldNotAbandonAnOldPrimaryThatAcknowledgesAlone() {
        // Given
        fixture.refuses("pg1");
        Topology whole = fixture.topology("pg1");
        QuorumRule alone = new QuorumRule(whole.epoch(), "pg1", whole.rule().voters(), 0);
        Topology topology =
                new Topology(
                        whole.epoch(),
                        "pg1",
                        alone,
                        null,
                        whole.timeline(),
                        whole.since(),
                        whole.why());

        // When
        NextStep next = next(readopting(), LONG, false, topology);

        // Then
        assertThat(next).isEqualTo(new NextStep.Resume(readopting()));
    }

    private NextStep next(
            @Nullable Journal open,
            Duration inVain,
            boolean declaredFailed,
            Topology topology,
            EpochRecord... epochs) {
        return NextStep.of(
                new NextStep.Seen(
                        fixture.context.spec(),
                        topology,
                        List.of(epochs),
                        open,
                        inVain,
                        promoting,
                        fixture.evidence(),
                        declaredFailed));
    }

    private Optional<String> givenUp(Journal open, Duration inVain, EpochRecord... epochs) {
        NextStep next = next(open, inVain, false, fixture.topology("pg1"), epochs);
        return next instanceof NextStep.Abandon(Journal given, String why) && given.equals(open)
                ? Optional.of(why)
                : Optional.empty();
    }

    private static Journal begun() {
        return Journal.begin(FIVE, 7, Journal.Kind.FAILOVER, "pg1", "dead", DeciderFixture.NOW);
    }

    private static Journal readopting() {
        return begun().withPhase(RecoveryPhase.READOPTING);
    }

    private static Journal promoting() {
        return begun().withCandidate(
                        new Journal.Candidate("pg2", rule(1), new Fork(1, new Lsn(1000), null)),
                        Map.of());
    }

    private static EpochRecord record(int n) {
        return new EpochRecord(FIVE, EpochRecord.Outcome.BEGUN, rule(n), null, List.of());
    }

    private static QuorumRule rule(int n) {
        return new QuorumRule(FIVE, "pg2", new TreeSet<>(List.of("pg1", "pg3")), n);
    }
}

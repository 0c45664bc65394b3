package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.coordinator.domain.Fixtures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that a stuck primary is declared failed only after its voters have reconnected without
 * effect.
 */
class RedialingTest {

    private static final Duration SILENCE = Duration.ofSeconds(3);
    private static final List<QuorumRule> ANY_ONE =
            List.of(Fixtures.rule(3, "pg1", 1, "pg2", "pg3"));
    private static final Set<String> BOTH = Set.of("pg2", "pg3");
    private static final Judgement ASKED = judgement(true);

    /** The time of the redial. It is negative because a monotonic clock can have any origin. */
    private static final long TOLD = -Duration.ofHours(7).toNanos();

    private static Judgement judgement(boolean redial) {
        return new Judgement(
                stuckFor(3_100), Map.of(), "stuck", List.of(), redial, false, Set.of());
    }

    private static Verdict stuckFor(long millis) {
        return new Verdict.Stuck(Duration.ofMillis(millis));
    }

    private static Redialing done(Set<String> took) {
        return new Redialing.Done(took, Map.of(), TOLD);
    }

    /** Returns the clock's value at the given time after the redial. */
    private static long after(long millis) {
        return TOLD + Duration.ofMillis(millis).toNanos();
    }

    @Test
    void shouldBeDueOnceARedialIsRequested() {
        assertThat(new Redialing.Idle().due(ASKED, SILENCE, 0)).isTrue();
        assertThat(new Redialing.Idle().due(judgement(false), SILENCE, 0)).isFalse();
        assertThat(new Redialing.Underway().due(ASKED, SILENCE, 0)).isFalse();
    }

    @Test
    void shouldWaitBeforeTheNextRedial() {
        assertThat(done(BOTH).due(ASKED, SILENCE, after(8_999))).isFalse();
        assertThat(done(BOTH).due(ASKED, SILENCE, after(9_000))).isTrue();
    }

    /** Every redial interrupts the replication streams for which clients' commits wait. */
    @Test
    void shouldWaitLongerIfOnlyNewLoginsFail() {
        // Given
        Judgement shut =
                new Judgement(
                        new Verdict.NoLogins("57P03", null),
                        Map.of(),
                        "shut",
                        List.of(),
                        true,
                        false,
                        Set.of());

        // Then
        assertThat(done(BOTH).due(shut, SILENCE, after(59_999))).isFalse();
        assertThat(done(BOTH).due(shut, SILENCE, after(60_000))).isTrue();
    }

    @Test
    void shouldDeclareFailedAPrimaryStuckForTheSilenceTimeAfterTheRedial() {
        // Given
        Redialing done = done(BOTH);

        // Then
        assertThat(done.provesFailure(stuckFor(9_000), ANY_ONE, SILENCE, after(2_999))).isFalse();
        assertThat(done.provesFailure(stuckFor(9_000), ANY_ONE, SILENCE, after(3_000))).isTrue();
    }

    @Test
    void shouldNotDeclareFailedBeforeTheVotersHaveReconnected() {
        assertThat(new Redialing.Idle().provesFailure(stuckFor(90_000), ANY_ONE, SILENCE, 0))
                .isFalse();
        assertThat(new Redialing.Underway().provesFailure(stuckFor(90_000), ANY_ONE, SILENCE, 0))
                .isFalse();
    }

    /** A commit succeeded after the redial, so the current stall is a new one. */
    @Test
    void shouldNotDeclareFailedIfACommitSucceededSinceTheRedial() {
        assertThat(done(BOTH).provesFailure(stuckFor(4_000), ANY_ONE, SILENCE, after(4_000)))
                .isTrue();
        assertThat(done(BOTH).provesFailure(stuckFor(3_900), ANY_ONE, SILENCE, after(4_000)))
                .isFalse();
    }

    @Test
    void shouldDeclareFailedOnlyAStuckPrimary() {
        for (Verdict other :
                List.of(
                        new Verdict.Healthy(),
                        new Verdict.DiskFull(),
                        new Verdict.UnreachableFrom(List.of("a", "b", "c")),
                        new Verdict.Inconclusive("who knows"))) {
            assertThat(done(BOTH).provesFailure(other, ANY_ONE, SILENCE, after(60_000)))
                    .as(other.label())
                    .isFalse();
        }
    }

    /**
     * Voters that cannot store a setting may themselves be the cause of the stall, and none of them
     * could be promoted.
     */
    @Test
    void shouldNotDeclareFailedIfTooFewVotersComplied() {
        // Given
        Redialing one = done(Set.of("pg2"));

        // Then
        assertThat(one.stillStuck(stuckFor(9_000), SILENCE, after(4_000))).isTrue();
        assertThat(one.provesFailure(stuckFor(9_000), ANY_ONE, SILENCE, after(4_000))).isFalse();
    }
}

package io.pgbaton.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.measure.Attempt.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the client statistics and their limits. The switchover is requested at 100 ms and ends at
 * 400 ms, and the writers stop at 1000 ms.
 */
class WritesTest {

    private static final Writes.Moments AT = new Writes.Moments(ms(100), ms(400), ms(1000));
    private static final Limits USUAL = new Limits(null, 0);

    /** The attempts of a writer that waits from 90 to 390 ms. */
    private static final List<Attempt> WAITS =
            List.of(
                    ok(1, 30, 1),
                    ok(2, 40, 1),
                    ok(3, 50, 1),
                    ok(4, 90, 1),
                    ok(5, 390, 2),
                    ok(6, 410, 2));

    private static final Set<String> ALL = Set.of("1:1", "1:2", "1:3", "1:4", "1:5", "1:6");

    @Test
    void shouldReportTheWriteGapAlongsideTheUsualGap() {
        // When
        ClientFigures seen = new Writes(List.of(WAITS)).statistics(AT, 2, ALL);

        // Then
        assertThat(seen)
                .isEqualTo(
                        new ClientFigures(1, 6, 2, 300L, null, 10, 40, 0, 0, 0, 0, 0, List.of()));
        assertThat(new Limits(300L, 0).violations(seen)).isEmpty();
        assertThat(new Limits(299L, 0).violations(seen))
                .containsExactly("the longest gap between commits was 300 ms, the limit is 299 ms");
    }

    @Test
    void shouldNotHideAWriterThatWaitsBehindOthersThatCommit() {
        // Given
        List<Attempt> late = List.of(ok(1, 70, 1), ok(2, 80, 1), ok(3, 900, 2));

        // When
        ClientFigures seen = new Writes(List.of(WAITS, late)).statistics(AT, 2, ALL);

        // Then
        assertThat(seen.gapMillis()).isEqualTo(820);
    }

    @Test
    void shouldCountAnAcknowledgedRowThatIsMissingAsLost() {
        // When
        ClientFigures seen =
                new Writes(List.of(WAITS))
                        .statistics(AT, 2, Set.of("1:1", "1:2", "1:3", "2:4", "1:5", "1:6"));

        // Then
        assertThat(USUAL.violations(seen)).containsExactly("1 acknowledged write was lost");
    }

    @Test
    void shouldNotReportZeroDataLossIfNothingWasReadBack() {
        // When
        ClientFigures seen = new Writes(List.of(WAITS)).statistics(AT, null, null);

        // Then
        assertThat(seen.lost()).isNull();
        assertThat(seen.onNewPrimary()).isNull();
        assertThat(USUAL.violations(seen))
                .containsExactly("could not verify whether any writes were lost");
    }

    @Test
    void shouldDistinguishUnknownCommitsAndFailedLoginsFromLostWrites() {
        // Given
        List<Attempt> tries =
                List.of(
                        ok(1, 10, 1),
                        ok(2, 20, 1),
                        bad(3, 110, Outcome.UNKNOWN, "terminated"),
                        bad(4, 120, Outcome.UNKNOWN, "terminated"),
                        bad(5, 130, Outcome.FAILED, "read-only"),
                        bad(6, 140, Outcome.NO_LOGIN, "refused"),
                        ok(7, 500, 2));

        // When
        ClientFigures seen =
                new Writes(List.of(tries)).statistics(AT, 2, Set.of("1:1", "1:2", "1:3", "1:7"));

        // Then
        assertThat(seen.gapMillis()).isEqualTo(480);
        assertThat(seen.unknown()).isEqualTo(2);
        assertThat(seen.failedButCommitted()).isEqualTo(1);
        assertThat(seen.failedLogins()).isEqualTo(1);
        assertThat(seen.errors())
                .containsExactly(
                        new ClientFigures.ErrorCount("terminated", false, 2),
                        new ClientFigures.ErrorCount("read-only", false, 1),
                        new ClientFigures.ErrorCount("refused", true, 1));
        assertThat(new Limits(null, 3).violations(seen)).isEmpty();
        assertThat(new Limits(null, 2).violations(seen))
                .containsExactly("3 statements failed, the limit is 2");
    }

    @Test
    void shouldNotPassAGapThatHasNotEndedWhateverTheLimits() {
        // Given
        List<Attempt> tries =
                List.of(ok(1, 10, 1), ok(2, 20, 1), bad(3, 900, Outcome.NO_LOGIN, "refused"));

        // When
        ClientFigures seen = new Writes(List.of(tries)).statistics(AT, 2, ALL);

        // Then
        assertThat(seen.gapMillis()).isNull();
        assertThat(new Limits(null, 100).violations(seen))
                .containsExactly(
                        "not all writers could commit again: the gap between commits is at least 980 ms");
    }

    @Test
    void shouldBeSteadyOnlySinceTheLastErrorAndOnTheNewTimeline() {
        // Given
        Writes writes =
                new Writes(
                        List.of(
                                List.of(
                                        ok(1, 410, 2),
                                        bad(2, 420, Outcome.FAILED, "closed"),
                                        ok(3, 500, 2),
                                        ok(4, 600, 2))));

        // When, Then
        assertThat(writes.steady(ms(400), 2, Duration.ofMillis(100))).isTrue();
        assertThat(writes.steady(ms(400), 2, Duration.ofMillis(101))).isFalse();
        assertThat(writes.steady(ms(550), 2, Duration.ZERO)).isFalse();
        assertThat(writes.steady(ms(400), 3, Duration.ZERO)).isFalse();
        assertThat(writes.countOnOtherTimeline(2)).isZero();
        assertThat(writes.countOnOtherTimeline(3)).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "SQL, 25006, FAILED",
        "SQL, 08P01, UNKNOWN",
        "SQL, XX000, UNKNOWN",
        "SQL, 40003, UNKNOWN",
        "BROKEN, 57P01, UNKNOWN",
        "SILENT, , UNKNOWN"
    })
    void shouldCountAWriteAsNotCommittedOnlyIfTheServerConfirmsThat(
            NodeException.Kind kind, String state, Outcome outcome) {
        // When, Then
        assertThat(Outcome.of(new NodeException(kind, state, "no"))).isEqualTo(outcome);
    }

    private static Attempt ok(int number, long millis, int timeline) {
        return new Attempt(number, ms(millis), Outcome.ACKNOWLEDGED, timeline, "");
    }

    private static Attempt bad(int number, long millis, Outcome outcome, String error) {
        return new Attempt(number, ms(millis), outcome, 0, error);
    }

    private static long ms(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}

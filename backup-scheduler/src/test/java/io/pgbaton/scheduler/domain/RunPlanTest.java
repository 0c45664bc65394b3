package io.pgbaton.scheduler.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.Schedule;
import io.pgbaton.scheduler.domain.RunPlan.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunPlanTest {

    private static final Schedule HOURLY = new Schedule("0 * * * *", ZoneOffset.UTC);
    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    @Test
    void shouldStartANewScheduleFromNow() {
        assertThat(plan(null, null).next(NOON)).isEqualTo(new Step.StartSchedule(NOON));
    }

    @Test
    void shouldWaitUntilARunIsDue() {
        // Given
        RunPlan plan = plan(NOON, null);

        // Then
        assertThat(plan.next(NOON.plusSeconds(3599))).isEqualTo(new Step.Idle());
        assertThat(plan.next(NOON.plusSeconds(3600)))
                .isEqualTo(new Step.Due(NOON.plusSeconds(3600), false));
    }

    @Test
    void shouldCatchUpOnceForAllMissedRuns() {
        // Given
        Instant back = NOON.plusSeconds(5 * 3600 + 600);

        // When
        Step step = plan(NOON, null).next(back);

        // Then
        assertThat(step).isEqualTo(new Step.Due(NOON.plusSeconds(5 * 3600), false));
        assertThat(plan(((Step.Due) step).at(), null).next(back)).isEqualTo(new Step.Idle());
    }

    @Test
    void shouldRunARequestWithoutASchedule() {
        // Given
        BackupRun asked = BackupRun.request("1", "ada", NOON);

        // When
        Step step =
                new RunPlan(RunKind.DRILL, null, null, null, asked, false)
                        .next(NOON.plusSeconds(1));

        // Then
        assertThat(step).isEqualTo(new Step.Begin(asked));
    }

    @Test
    void shouldDropAnExpiredRequest() {
        // Given
        BackupRun asked = BackupRun.request("1", "ada", NOON);

        // When
        Step step = plan(NOON, asked).next(NOON.plusSeconds(61));

        // Then
        assertThat(step).isInstanceOf(Step.GiveUp.class);
    }

    @Test
    void shouldRestartARunThatAPredecessorLeftUnfinished() {
        // Given
        BackupRun left = BackupRun.request("1", BackupRun.SCHEDULE, NOON).withNextAttempt(NOON);

        // When
        Step step = plan(NOON, left).next(NOON.plusSeconds(600));

        // Then
        assertThat(step).isEqualTo(new Step.Begin(left));
    }

    @Test
    void shouldPauseBetweenAttemptsAndFailAfterTheThird() {
        // Given
        BackupRun once =
                BackupRun.request("1", BackupRun.SCHEDULE, NOON)
                        .withNextAttempt(NOON)
                        .awaitingRetry(NOON, "no");
        BackupRun thrice = once.withNextAttempt(NOON).withNextAttempt(NOON);

        // Then
        assertThat(plan(NOON, once).next(NOON.plusSeconds(59))).isEqualTo(new Step.Idle());
        assertThat(plan(NOON, once).next(NOON.plusSeconds(60))).isEqualTo(new Step.Begin(once));
        assertThat(plan(NOON, thrice).next(NOON)).isInstanceOf(Step.GiveUp.class);
    }

    /** Waiting for the clock to reach the stored future time could mean years without a backup. */
    @Test
    void shouldNotWaitForAFutureTimeStoredByAClockThatWasAhead() {
        // Given
        Instant ahead = NOON.plus(Duration.ofDays(1000));
        BackupRun failed =
                BackupRun.request("1", BackupRun.SCHEDULE, ahead)
                        .withNextAttempt(ahead)
                        .awaitingRetry(ahead, "no");

        // Then
        assertThat(plan(ahead, null).next(NOON)).isEqualTo(new Step.StartSchedule(NOON));
        assertThat(plan(ahead, failed).next(NOON)).isEqualTo(new Step.Begin(failed));
        assertThat(plan(NOON.plusSeconds(5), null).next(NOON)).isEqualTo(new Step.Idle());
    }

    @Test
    void shouldTakeIncrementalBackupsBetweenTheFullOnes() {
        // Given
        Schedule nightly = new Schedule("0 0 * * *", ZoneOffset.UTC);
        Schedule often = new Schedule("0 */6 * * *", ZoneOffset.UTC);
        Instant evening = NOON.plus(Duration.ofHours(6));
        Instant midnight = NOON.plus(Duration.ofHours(12));
        Instant morning = NOON.plus(Duration.ofHours(18));

        // When
        RunPlan plan = new RunPlan(RunKind.BACKUP, nightly, often, NOON, null, false);

        // Then
        assertThat(plan.next(evening.minusSeconds(1))).isEqualTo(new Step.Idle());
        assertThat(plan.next(evening)).isEqualTo(new Step.Due(evening, true));
        assertThat(plan.next(midnight)).isEqualTo(new Step.Due(midnight, false));
        // The missed full backup also satisfies the incremental schedule.
        assertThat(plan.next(morning)).isEqualTo(new Step.Due(morning, false));
        assertThat(new RunPlan(RunKind.BACKUP, nightly, often, midnight, null, false).next(morning))
                .isEqualTo(new Step.Due(morning, true));
    }

    /**
     * An incremental backup would resolve the alert while the last full backup kept getting older.
     */
    @Test
    void shouldMakeUpForAFullBackupThatFailed() {
        // Given
        Schedule nightly = new Schedule("0 0 * * *", ZoneOffset.UTC);
        Instant next = NOON.plusSeconds(3600);
        BackupRun full = BackupRun.request("1", BackupRun.SCHEDULE, NOON).failed(NOON, "no space");
        BackupRun less =
                BackupRun.request("1", BackupRun.SCHEDULE, NOON, true).failed(NOON, "no space");

        // When / Then
        assertThat(new RunPlan(RunKind.BACKUP, nightly, HOURLY, NOON, full, false).next(next))
                .isEqualTo(new Step.Due(next, false));
        assertThat(new RunPlan(RunKind.BACKUP, nightly, HOURLY, NOON, less, false).next(next))
                .isEqualTo(new Step.Due(next, true));
    }

    @Test
    void shouldTakeAFullBackupImmediatelyIfTheClusterNoLongerHasOne() {
        // Given
        BackupRun running = BackupRun.request("1", BackupRun.SCHEDULE, NOON).withNextAttempt(NOON);

        // When / Then
        assertThat(bare(null).next(NOON)).isEqualTo(new Step.Due(NOON, false));
        assertThat(bare(running.done(NOON, "", null)).next(NOON))
                .isEqualTo(new Step.Due(NOON, false));
        assertThat(bare(running).next(NOON)).isEqualTo(new Step.Begin(running));
    }

    private static RunPlan bare(@Nullable BackupRun run) {
        return new RunPlan(RunKind.BACKUP, HOURLY, null, NOON, run, true);
    }

    private static RunPlan plan(@Nullable Instant served, @Nullable BackupRun run) {
        return new RunPlan(RunKind.BACKUP, HOURLY, null, served, run, false);
    }
}

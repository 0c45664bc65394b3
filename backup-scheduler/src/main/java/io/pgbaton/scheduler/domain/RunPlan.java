package io.pgbaton.scheduler.domain;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the scheduler's next step for one kind of run (backup or drill), from the state stored in
 * etcd. If several scheduled times were missed, only the latest is run, once.
 *
 * @param schedule the schedule of full backups or drills, or null if runs start only on request
 * @param incremental the schedule of incremental backups, or null if there is none
 * @param served the latest scheduled time that has been handled, or null if the schedule is new
 * @param run the latest run, or null if there has been none
 * @param bare whether the cluster has moved to a repository location that has no full backup
 */
public record RunPlan(
        RunKind kind,
        @Nullable Schedule schedule,
        @Nullable Schedule incremental,
        @Nullable Instant served,
        @Nullable BackupRun run,
        boolean bare) {

    /** The maximum number of attempts for one run. */
    public static final int TRIES = 3;

    private static final Duration PAUSE = Duration.ofMinutes(1);

    /** An upper bound for the clock difference between two schedulers. */
    private static final Duration SKEW = Duration.ofHours(1);

    /** The action that the scheduler takes next. */
    public sealed interface Step {

        /** No run is due, so the scheduler does nothing. */
        record Idle() implements Step {}

        /**
         * Records the time from which a new schedule applies. Earlier scheduled times are ignored.
         */
        record StartSchedule(Instant from) implements Step {}

        /**
         * Starts a run for a scheduled time that has arrived. The time is marked as handled in the
         * same transaction that stores the run.
         *
         * @param incremental whether only an incremental backup is due
         */
        record Due(Instant at, boolean incremental) implements Step {}

        /**
         * Starts a run that is waiting, or restarts one that a previous scheduler left unfinished.
         */
        record Begin(BackupRun run) implements Step {}

        /**
         * Fails a run that has used all its attempts without finishing, or whose request has
         * expired.
         */
        record GiveUp(BackupRun run, String why) implements Step {}
    }

    /** Creates the plan for one kind of run from a cluster's backup configuration. */
    public static RunPlan of(
            RunKind kind,
            Backup backup,
            @Nullable Instant served,
            @Nullable BackupRun run,
            boolean bare) {
        return kind == RunKind.BACKUP
                ? new RunPlan(kind, backup.schedule(), backup.incremental(), served, run, bare)
                : new RunPlan(kind, backup.drills(), null, served, run, false);
    }

    /** Returns the step to take at the given time. */
    public Step next(Instant now) {
        if (run != null && !run.hasEnded()) {
            return unfinished(run, now);
        }
        if (bare) {
            return new Step.Due(now, false);
        }
        if (schedule == null) {
            return new Step.Idle();
        }
        // If a clock was temporarily ahead, the time marked as handled may be in the future.
        if (served == null || served.isAfter(now.plus(SKEW))) {
            return new Step.StartSchedule(now);
        }
        Optional<Instant> full = schedule.latestDueBetween(served, now);
        Optional<Instant> less =
                incremental == null ? Optional.empty() : incremental.latestDueBetween(served, now);
        // A full backup satisfies both schedules. If the last full backup failed, the next one is
        // full too.
        boolean owed = run != null && run.state() == BackupRun.State.FAILED && !run.incremental();
        return Stream.of(full, less)
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .<Step>map(at -> new Step.Due(at, full.isEmpty() && !owed))
                .orElseGet(Step.Idle::new);
    }

    private static Step unfinished(BackupRun run, Instant now) {
        if (run.tries() >= TRIES) {
            return new Step.GiveUp(
                    run, "the run was started " + TRIES + " times and never finished");
        }
        if (!run.scheduled() && run.tries() == 0 && run.expired(now)) {
            return new Step.GiveUp(run, "the request expired before a backup-scheduler started it");
        }
        Instant ended = run.ended();
        return run.waiting()
                        && ended != null
                        && !ended.isAfter(now)
                        && now.isBefore(ended.plus(PAUSE))
                ? new Step.Idle()
                : new Step.Begin(run);
    }
}

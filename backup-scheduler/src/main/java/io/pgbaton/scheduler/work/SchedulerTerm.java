package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DamagedPages;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.scheduler.domain.RunPlan;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Manages a cluster's backups for one leadership term. Runs scheduled and requested backups and
 * drills one at a time, on a single thread. A run in progress is killed when the term ends.
 */
final class SchedulerTerm implements Runnable {

    private static final Logger LOG = Logger.getLogger(SchedulerTerm.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final BackupContext context;
    private final Supplier<Optional<ClusterView>> view;
    private final StoredRuns runs;
    private final EtcdMirror mirror;
    private final NewRepositoryLocation newLocation;
    private final Map<RunKind, Job> jobs = new EnumMap<>(RunKind.class);

    SchedulerTerm(
            BackupContext context, Supplier<Optional<ClusterView>> view, LeaderGuard leaderGuard) {
        this.context = context;
        this.view = view;

        this.runs = new StoredRuns(context.store(), context.cluster(), leaderGuard);
        this.mirror = new EtcdMirror(context.store(), BackupKeys.prefix(context.cluster()));
        this.newLocation =
                new NewRepositoryLocation(
                        BackupTool::of,
                        context.clock(),
                        context.immediateFirstBackup(),
                        runs::hasSuccessfulBackup);
        jobs.put(RunKind.BACKUP, new BackupJob(context));
        jobs.put(RunKind.DRILL, new DrillJob(context));
    }

    @Override
    public void run() {
        LOG.infof("started managing backups cluster=%s", context.cluster());
        mirror.start();
        Wait.repeat(
                POLL_INTERVAL,
                () -> {
                    try {
                        view.get().ifPresent(this::startDueRuns);
                    } catch (StoredRuns.WriteConflict | StoreUnavailable e) {
                        LOG.debugf(
                                "will retry the schedule check cluster=%s cause=%s",
                                context.cluster(), e.getMessage());
                    } catch (RuntimeException e) {
                        LOG.errorf(e, "backup scheduling failed cluster=%s", context.cluster());
                    }
                });
        mirror.close();
        LOG.infof("stopped managing backups cluster=%s", context.cluster());
    }

    /**
     * Starts any run that is due, except during a failover, switchover or in-place restore. A
     * standby site runs only drills.
     */
    private void startDueRuns(ClusterView now) {
        ClusterSpec spec = now.spec();
        Versioned<Topology> topology = now.topology();
        Backup backup = spec == null ? null : spec.backup();
        if (spec == null || backup == null || topology == null || now.isChangingPrimary()) {
            return;
        }
        for (RunKind kind :
                now.hasRemotePrimary() ? List.of(RunKind.DRILL) : List.of(RunKind.values())) {
            boolean bare =
                    kind == RunKind.BACKUP
                            && newLocation.needsFirstBackup(backup, now.majorUpgrade());
            // The cache only tells whether there is work; the work itself starts from etcd's data.
            RunPlan cached = runs.plan(mirror.viewIfCurrent(), kind, backup, bare);
            if (!(cached.next(context.clock().instant()) instanceof RunPlan.Step.Idle)) {
                serve(kind, spec, topology.value(), runs.plan(context.store(), kind, backup, bare));
            }
        }
    }

    private void serve(RunKind kind, ClusterSpec spec, Topology topology, RunPlan plan) {
        switch (plan.next(context.clock().instant())) {
            case RunPlan.Step.Idle() -> {}
            case RunPlan.Step.StartSchedule(var from) -> runs.storeScheduleStart(kind, from);
            case RunPlan.Step.Due(var at, boolean incremental) ->
                    begin(kind, spec, topology, runs.createScheduledRun(kind, at, incremental));
            case RunPlan.Step.Begin(var run) -> begin(kind, spec, topology, run);
            case RunPlan.Step.GiveUp(var run, String why) -> giveUp(kind, run, why);
        }
    }

    private void begin(RunKind kind, ClusterSpec spec, Topology topology, BackupRun asked) {
        BackupRun run = runs.write(kind, asked.withNextAttempt(context.clock().instant()));
        if (kind == RunKind.BACKUP) {
            newLocation.markBackupStarted();
        }
        LOG.infof("%s started cluster=%s try=%d", kind.label(), context.cluster(), run.tries());
        try {
            BackupRun done =
                    job(kind)
                            .run(
                                    spec,
                                    topology,
                                    run,
                                    activity -> runs.write(kind, run.withActivity(activity)));
            runs.write(kind, done);
            LOG.infof("%s done cluster=%s %s", kind.label(), context.cluster(), done.answer());
        } catch (DamagedPages e) {
            LOG.warnf(
                    "%s failed because of damaged pages cluster=%s cause=%s",
                    kind.label(), context.cluster(), e.getMessage());
            giveUp(kind, run, String.valueOf(e.getMessage()));
        } catch (BackupException e) {
            if (!Thread.currentThread().isInterrupted()) {
                handleFailure(kind, topology, run, String.valueOf(e.getMessage()));
            }
        }
    }

    /**
     * Retries or fails a run after an error. A manual run fails at once, because a user is waiting
     * for it, unless the primary has changed in the meantime.
     */
    private void handleFailure(RunKind kind, Topology topology, BackupRun run, String why) {
        LOG.warnf("%s failed cluster=%s cause=%s", kind.label(), context.cluster(), why);
        boolean moved = view.get().filter(now -> movedSince(topology, now)).isPresent();
        if ((run.scheduled() || moved) && run.tries() < RunPlan.TRIES) {
            runs.write(kind, run.awaitingRetry(context.clock().instant(), why));
        } else {
            giveUp(kind, run, why);
        }
    }

    /** A switchover interrupts a backup before its new epoch is sealed, so that counts too. */
    static boolean movedSince(Topology began, ClusterView now) {
        Versioned<Topology> sealed = now.topology();
        return now.isChangingPrimary()
                || (sealed != null && !sealed.value().epoch().equals(began.epoch()));
    }

    private void giveUp(RunKind kind, BackupRun run, String why) {
        runs.write(kind, run.failed(context.clock().instant(), why));
        job(kind).reportFailure(run, why);
    }

    private Job job(RunKind kind) {
        return Objects.requireNonNull(jobs.get(kind));
    }
}

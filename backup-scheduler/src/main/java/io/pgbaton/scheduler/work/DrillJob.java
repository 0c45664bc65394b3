package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.DrillDirectory;
import io.pgbaton.backup.plan.RunningCluster;
import io.pgbaton.backup.restore.ArchiverWait;
import io.pgbaton.backup.restore.CopyVerifier;
import io.pgbaton.backup.restore.Heartbeats;
import io.pgbaton.backup.restore.Restore;
import io.pgbaton.backup.restore.RestoreGoal;
import io.pgbaton.backup.restore.Restored;
import io.pgbaton.backup.restore.SharedRepository;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.DrillCompleted;
import io.pgbaton.events.DrillFailed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs a restore drill: restores the newest backup and all archived WAL as if the cluster had just
 * been lost, verifies the copy, and deletes it.
 */
final class DrillJob implements Job {

    private final BackupContext context;

    DrillJob(BackupContext context) {
        this.context = context;
    }

    @Override
    public BackupRun run(
            ClusterSpec spec, Topology topology, BackupRun run, Consumer<String> progress) {
        if (spec.isRemote(topology.primary())
                && !SharedRepository.receivesWalOf(
                        context.dialer(), spec, topology.primary(), BackupContext.TIMEOUT)) {
            // Separate repositories are a valid setup, so this raises no alert.
            context.clear(AlertKind.DRILL_FAILED);
            return run.failed(
                    context.clock().instant(),
                    "this site's repository does not receive the active site's WAL; run the drill at that site");
        }
        Instant last =
                Heartbeats.newest(context.dialer(), spec, topology.primary(), BackupContext.TIMEOUT)
                        .orElseGet(context.clock()::instant);
        Restore restore =
                new Restore(
                        spec,
                        RestoreGoal.copy(
                                RecoveryTarget.LATEST,
                                new RunningCluster(topology.timeline(), null)),
                        progress,
                        new ArchiverWait(
                                context.dialer(), spec, topology.primary(), BackupContext.TIMEOUT));
        List<BackupRun.DrillResult> proofs = new ArrayList<>();
        for (BackupTool repository : restore.repositories()) {
            try (DrillDirectory directory = DrillDirectory.createIn(context.drills())) {
                Restored copy = restore.restoreFrom(List.of(repository), directory.data());
                progress.accept("verifying all pages");
                CopyVerifier.check(copy);
                proofs.add(proved(copy, last));
            }
        }
        context.clear(AlertKind.DRILL_FAILED);
        return run.done(
                context.clock().instant(),
                proofs.stream().map(BackupRun.DrillResult::backup).collect(Collectors.joining(", "))
                        + " can be restored",
                proofs.getFirst());
    }

    private BackupRun.DrillResult proved(Restored copy, Instant last) {
        Instant newest = copy.heartbeat();
        if (newest == null) {
            throw new BackupException(
                    "the restored copy of backup "
                            + copy.backup()
                            + " starts, but contains no health-monitor heartbeat");
        }
        Duration lost = newest.isBefore(last) ? Duration.between(newest, last) : Duration.ZERO;
        context.events()
                .accept(
                        new DrillCompleted(
                                context.cluster(),
                                copy.backup(),
                                lost.toMillis(),
                                copy.took().toMillis(),
                                context.clock().instant()));
        return new BackupRun.DrillResult(copy.backup(), newest, lost, copy.took());
    }

    @Override
    public void reportFailure(BackupRun run, String why) {
        Instant now = context.clock().instant();
        context.events().accept(new DrillFailed(context.cluster(), why, now));
        context.alert(AlertKind.DRILL_FAILED, why);
    }
}

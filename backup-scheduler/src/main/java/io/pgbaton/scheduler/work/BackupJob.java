package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DamagedPages;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.StandbyServer;
import io.pgbaton.backup.archive.ArchivingRequirements;
import io.pgbaton.backup.archive.FirstCheckpoint;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.BackupFailed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Takes a backup of the current (sealed) primary into each repository. */
final class BackupJob implements Job {

    private final BackupContext context;

    BackupJob(BackupContext context) {
        this.context = context;
    }

    @Override
    public BackupRun run(
            ClusterSpec spec, Topology topology, BackupRun run, Consumer<String> progress) {
        Backup backup = Objects.requireNonNull(spec.backup());
        PrimaryServer primary =
                PrimaryServer.query(
                        context.dialer(), spec, topology.primary(), BackupContext.TIMEOUT);
        // WAL-G would copy a primary that does not archive, and report success.
        ArchivingRequirements.require(
                context.dialer(), spec, primary.node(), BackupContext.TIMEOUT);
        BackupTool tool = BackupTool.of(backup);
        tool.check();
        FirstCheckpoint.await(
                context.dialer(),
                spec,
                primary.node(),
                topology.timeline(),
                BackupContext.TIMEOUT,
                progress);
        tool.prepare(primary);
        RepositoryBackup taking =
                new RepositoryBackup(
                        context, spec, topology, primary, standby(spec, topology), run, progress);
        List<String> taken = new ArrayList<>();
        BackupException problem = null;
        for (BackupTool repository : tool.repositories()) {
            try {
                taken.add(taking.backUpInto(repository));
            } catch (DamagedPages e) {
                throw e;
            } catch (BackupException e) {
                // Continue, so that the other repositories still get a backup.
                problem = problem == null ? e : problem;
            }
        }
        if (problem != null) {
            throw problem;
        }
        context.clear(AlertKind.BACKUP_FAILED);
        context.clear(AlertKind.WAL_MISSING);
        return run.done(context.clock().instant(), String.join(", ", taken), null);
    }

    private @Nullable StandbyServer standby(ClusterSpec spec, Topology topology) {
        return Objects.requireNonNull(spec.backup()).from() == Backup.Source.STANDBY
                ? StandbyServer.findSpare(context.dialer(), spec, topology, BackupContext.TIMEOUT)
                        .orElse(null)
                : null;
    }

    @Override
    public void reportFailure(BackupRun run, String why) {
        Instant now = context.clock().instant();
        context.events()
                .accept(new BackupFailed(context.cluster(), run.author(), run.tries(), why, now));
        context.alert(AlertKind.BACKUP_FAILED, why);
    }
}

package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.DamagedPages;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.StandbyBackupException;
import io.pgbaton.backup.StandbyServer;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.archive.PrimaryWalState;
import io.pgbaton.backup.archive.Repository;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.BackupCompleted;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the backup of one run, into one repository at a time.
 *
 * @param standby the standby whose files are copied, or null to copy the primary's
 */
record RepositoryBackup(
        BackupContext context,
        ClusterSpec spec,
        Topology topology,
        PrimaryServer primary,
        @Nullable StandbyServer standby,
        BackupRun run,
        Consumer<String> progress) {

    /**
     * Takes the backup into one repository. Returns a summary that names the backup and explains
     * any difference from the requested type or source.
     */
    String backUpInto(BackupTool tool) {
        String place = tool.repository().isEmpty() ? "" : " in " + tool.repository();
        if (run.tries() > 1) {
            Optional<TakenBackup> before = ofEarlierTry(tool);
            if (before.isPresent()) {
                return before.get().label() + " from an earlier attempt" + place;
            }
        }
        List<String> remarks = new ArrayList<>();
        String source = copy(tool, place, remarks);
        Repository repository = read(tool);
        TakenBackup taken = repository.backups().getLast();
        requireUsable(taken, repository, tool, source);
        if (run.incremental() && taken.full()) {
            remarks.add("a full backup, because there is no usable base for an incremental one");
        }
        String additional = expireOldBackups(tool, repository);
        publishCompleted(taken);
        String label = taken.label() + " of " + source + place;
        return label
                + (remarks.isEmpty() ? "" : " (" + String.join("; ", remarks) + ")")
                + (additional.isEmpty() ? "" : "; " + additional);
    }

    private Optional<TakenBackup> ofEarlierTry(BackupTool tool) {
        return read(tool).usable().stream()
                .filter(known -> run.incremental() || known.full())
                .filter(known -> known.began().isAfter(run.asked()))
                .findFirst();
    }

    /** Runs the backup tool, and returns the name of the node whose files were copied. */
    private String copy(BackupTool tool, String place, List<String> remarks) {
        boolean incremental = run.incremental() && read(tool).hasBase();
        if (standby != null && isLatestBackupDamaged(tool.list())) {
            remarks.add("taken from the primary, because the last backup has damaged pages");
        } else if (standby != null) {
            try {
                progress.accept("copying the standby " + standby.node() + place);
                tool.takeBackup(primary, standby, incremental);
                return standby.node();
            } catch (StandbyBackupException e) {
                remarks.add("taken from the primary, because " + e.getMessage());
            }
        } else if (Objects.requireNonNull(spec.backup()).from() == Backup.Source.STANDBY) {
            remarks.add("taken from the primary, because no standby is suitable");
        }
        progress.accept("copying " + primary.node() + place);
        tool.takeBackup(primary, null, incremental);
        return primary.node();
    }

    /**
     * Returns whether the latest backup has damaged pages. They may have come from the standby that
     * would be copied again, whereas the primary has its own files.
     */
    private static boolean isLatestBackupDamaged(List<TakenBackup> backups) {
        return !backups.isEmpty() && !backups.getLast().sound();
    }

    private Repository read(BackupTool tool) {
        return Repository.read(
                tool,
                PrimaryWalState.query(
                        context.dialer(),
                        spec,
                        topology.primary(),
                        topology.timeline(),
                        BackupContext.TIMEOUT));
    }

    /**
     * Throws unless the new backup can be restored. An unusable backup must not count as a success
     * or expire an older one.
     */
    private void requireUsable(
            TakenBackup taken, Repository repository, BackupTool tool, String source) {
        if (!taken.sound()) {
            List<String> files = tool.damagedFiles(taken);
            List<TakenBackup> useless = repository.unusable();
            String what =
                    "backup %s is unusable because %s has damaged pages%s; older backups are kept (%d unusable backups occupy %d MB)"
                            .formatted(
                                    taken.label(),
                                    source,
                                    files.isEmpty()
                                            ? ""
                                            : " in " + String.join(", ", files.subList(0, 1)),
                                    useless.size(),
                                    useless.stream().mapToLong(TakenBackup::stored).sum() >> 20);
            throw source.equals(primary.node())
                    ? new DamagedPages(what, source)
                    : DamagedPages.ofStandby(what, source);
        }
        if (!repository.usable().contains(taken)) {
            throw new BackupException(
                    taken.label()
                            + " cannot be restored: WAL that it needs is missing from the repository");
        }
    }

    /**
     * Deletes the backups that are past retention. Returns an error message, or an empty string on
     * success; a failure here does not invalidate the new backup.
     */
    private String expireOldBackups(BackupTool tool, Repository repository) {
        try {
            repository
                    .oldestKept(Objects.requireNonNull(spec.backup()).keep())
                    .ifPresent(tool::removeBefore);
            return "";
        } catch (BackupException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private void publishCompleted(TakenBackup taken) {
        Instant now = context.clock().instant();
        context.events()
                .accept(
                        new BackupCompleted(
                                context.cluster(),
                                taken.label(),
                                run.author(),
                                taken.size(),
                                Duration.between(Objects.requireNonNull(run.began()), now)
                                        .toMillis(),
                                now));
    }
}

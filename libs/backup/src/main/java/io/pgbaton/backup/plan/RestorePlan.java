package io.pgbaton.backup.plan;

import io.pgbaton.backup.BackupChains;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.UnreachableTarget;
import io.pgbaton.backup.UsableBackups;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How a recovery target is reached from one repository.
 *
 * @param history the timeline to recover along, and its history
 * @param backups the backups that can precede the target on that timeline, in order of preference;
 *     never empty
 */
public record RestorePlan(
        RepositoryContents contents,
        RecoveryTarget target,
        TimelineHistory history,
        List<TakenBackup> backups) {

    /**
     * Plans a restore. Downloads only history files.
     *
     * @throws UnreachableTarget if no backup precedes the target, or its timeline is in doubt
     */
    public static RestorePlan of(
            RepositoryContents contents, RecoveryTarget target, RunningCluster cluster) {
        List<TakenBackup> early = UsableBackups.before(contents.backups(), target.time());
        Branch branch = new TimelineChoice(contents, target, cluster).choose();
        List<TakenBackup> continued = early.stream().filter(branch::continues).toList();
        if (continued.isEmpty()) {
            throw new UnreachableTarget(
                    "no backup before %s is in the history of timeline %d; backup %s can be restored with --timeline %d"
                            .formatted(
                                    target.describe(),
                                    branch.timeline(),
                                    early.getFirst().label(),
                                    early.getFirst().timeline()));
        }
        Lsn lsn = target.lsn();
        List<TakenBackup> backups =
                continued.stream()
                        .filter(backup -> lsn == null || lsn.atLeast(backup.end()))
                        .toList();
        if (backups.isEmpty()) {
            throw new UnreachableTarget(
                    "the earliest possible recovery target is LSN %s, which is later than the requested %s"
                            .formatted(
                                    continued.stream()
                                            .map(TakenBackup::end)
                                            .min(Comparator.naturalOrder())
                                            .orElseThrow(),
                                    lsn));
        }
        return new RestorePlan(contents, target, branch.line(), backups);
    }

    /** Returns the timeline to recover along. */
    public int timeline() {
        return history.timeline();
    }

    /** Returns the backup that the restore starts from. */
    public TakenBackup backup() {
        return backups.getFirst();
    }

    /** Returns whether neither the starting backup nor one that it depends on has damaged pages. */
    public boolean intact() {
        return new BackupChains(contents.backups()).isIntact(backup());
    }

    /**
     * Returns a plan that starts from the given backup if that is still possible, and otherwise
     * this plan.
     */
    public RestorePlan preferring(String label) {
        return startingFrom(
                backups.stream()
                        .sorted(Comparator.comparing(backup -> !backup.label().equals(label)))
                        .toList());
    }

    /** Returns a plan that starts from an earlier backup, or empty if there is none. */
    public Optional<RestorePlan> withEarlierBackup() {
        return Optional.of(
                        backups.stream()
                                .filter(other -> other.ended().isBefore(backup().ended()))
                                .toList())
                .filter(earlier -> !earlier.isEmpty())
                .map(this::startingFrom);
    }

    private RestorePlan startingFrom(List<TakenBackup> preferred) {
        return new RestorePlan(contents, target, history, preferred);
    }
}

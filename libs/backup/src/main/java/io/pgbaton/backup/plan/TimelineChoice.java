package io.pgbaton.backup.plan;

import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.UnreachableTarget;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;

/**
 * Chooses the timeline along which a recovery target is reached
 * (docs/design/decisions/0163-the-repository-decides-the-timeline.md). If the choice is in doubt,
 * the operator must make it.
 */
record TimelineChoice(RepositoryContents contents, RecoveryTarget target, RunningCluster cluster) {

    /**
     * A new primary first archives the last segments of the previous timeline, which may take this
     * long.
     */
    private static final Duration MAX_OVERLAP = Duration.ofMinutes(2);

    /**
     * Returns the branch to recover along. The repository must have a backup.
     *
     * @throws UnreachableTarget if there is none, or several that would give different data
     */
    Branch choose() {
        NavigableSet<Integer> timelines = contents.timelines();
        Integer chosen = target.timeline();
        if (chosen != null) {
            if (!timelines.contains(chosen)) {
                throw new UnreachableTarget(
                        "the repository has no timeline %d; its newest is %d"
                                .formatted(chosen, timelines.last()));
            }
            return Branch.endingWith(chosen, contents);
        }
        boolean own = cluster.owns(contents);
        List<Branch> branches =
                Branch.all(contents, own ? timelines.headSet(cluster.timeline(), true) : timelines);
        if (own && (target.time() == null || branches.isEmpty())) {
            requireNewest(timelines.last());
        }
        Branch branch = currentAtTarget(branches);
        if (!own) {
            requireNoEarlierTimelineInUse(branch);
        }
        branches.stream()
                .filter(other -> mayAlsoHaveTarget(other, branch))
                .findFirst()
                .ifPresent(other -> {
                    throw new UnreachableTarget(
                            "%s may be on timeline %d, or on timeline %d, which a restore abandoned; choose one with --timeline"
                                    .formatted(
                                            target.describe(),
                                            branch.timeline(),
                                            other.timeline()));
                });
        return branch;
    }

    private void requireNewest(int newest) {
        if (newest > cluster.timeline()) {
            throw new UnreachableTarget(
                    "the repository has timeline %1$d, but the cluster is on timeline %2$d; if etcd is outdated, add --timeline %1$d, and if another cluster has archived there, add --timeline %2$d"
                            .formatted(newest, cluster.timeline()));
        }
        if (newest < cluster.timeline()) {
            throw new UnreachableTarget(
                    "the cluster's timeline %d is not in the repository; check why the primary does not archive (docs/operate/backups.md#archive-behind), or give up that timeline's commits with --timeline %d"
                            .formatted(cluster.timeline(), newest));
        }
    }

    /**
     * Returns the branch that the cluster was on at the target time, or for other targets the last
     * one.
     */
    private Branch currentAtTarget(List<Branch> branches) {
        Instant time = target.time();
        return branches.reversed().stream()
                .filter(branch -> time == null || !branch.began().isAfter(time))
                .findFirst()
                .orElse(branches.getFirst());
    }

    /**
     * An earlier timeline that outlived a later one means that two clusters have archived here,
     * such as production and a test.
     */
    private void requireNoEarlierTimelineInUse(Branch branch) {
        ArchiveListing.Period own = contents.archive().timelines().get(branch.timeline());
        if (own == null) {
            return;
        }
        contents.archive()
                .timelines()
                .headMap(branch.timeline())
                .forEach((earlier, period) -> {
                    if (period.last().isAfter(own.last().plus(MAX_OVERLAP))) {
                        throw new UnreachableTarget(
                                "timeline %d was last archived at %s, but the older timeline %d at %s, so two clusters may have used this repository; choose one with --timeline"
                                        .formatted(
                                                branch.timeline(),
                                                own.last(),
                                                earlier,
                                                period.last()));
                    }
                });
    }

    /** After a restore, PostgreSQL assigns the discarded LSNs and transaction IDs again. */
    private boolean mayAlsoHaveTarget(Branch other, Branch branch) {
        if (other.equals(branch)) {
            return false;
        }
        List<TakenBackup> backups = contents.backups().stream().filter(other::continues).toList();
        Lsn lsn = target.lsn();
        if (lsn != null) {
            return other.timelineBefore(lsn) != branch.timelineBefore(lsn)
                    && backups.stream().anyMatch(backup -> lsn.atLeast(backup.end()));
        }
        return target.beforeXid() != null && !backups.isEmpty();
    }
}

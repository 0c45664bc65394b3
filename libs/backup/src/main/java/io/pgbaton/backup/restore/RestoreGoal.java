package io.pgbaton.backup.restore;

import io.pgbaton.backup.plan.RunningCluster;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import org.jspecify.annotations.Nullable;

/**
 * What a restore must achieve.
 *
 * @param announced the plan that the operator has confirmed; null if there is none
 * @param continuesArchive whether the restored cluster will archive into the same repository
 */
public record RestoreGoal(
        RecoveryTarget target,
        RunningCluster cluster,
        @Nullable Announced announced,
        boolean continuesArchive) {

    /** The backup and the timeline that a plan has named. */
    public record Announced(String backup, int timeline) {}

    /** Returns the goal of a copy that archives nothing. */
    public static RestoreGoal copy(RecoveryTarget target, RunningCluster cluster) {
        return new RestoreGoal(target, cluster, null, false);
    }
}

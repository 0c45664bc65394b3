package io.pgbaton.coordinator.recovery;

import io.pgbaton.coordinator.domain.HeldStandbyWal;

/**
 * The result of comparing a standby whose replay is delayed or paused with the primary, and whether
 * the standby was repointed.
 *
 * @param operatorPaused whether an operator has paused its replay, which a restart would undo
 */
public record HeldStandby(
        HeldStandbyWal.Replayed replayed,
        HeldStandbyWal.End end,
        boolean operatorPaused,
        boolean repointed) {}

package io.pgbaton.coordinator.recovery;

import io.pgbaton.coordinator.domain.HeldLog;

/**
 * What was found on a standby whose replay is delayed or paused, and whether it was repointed.
 *
 * @param operatorPaused whether an operator has paused its replay, which a restart would undo
 */
public record HeldStandby(
        HeldLog.Replayed replayed, HeldLog.End end, boolean operatorPaused, boolean repointed) {}

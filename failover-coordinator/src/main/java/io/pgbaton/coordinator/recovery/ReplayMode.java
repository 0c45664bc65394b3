package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;

/**
 * Whether a standby replays its WAL as it arrives.
 *
 * @param paused whether a pause of replay was requested or reached
 * @param delayed whether {@code recovery_min_apply_delay} is set
 */
record ReplayMode(boolean paused, boolean delayed) {

    /** The startup process's wait event during the delay. */
    static final String DELAY = "RecoveryApplyDelay";

    private static final String QUERY =
            "select pg_is_wal_replay_paused() as paused, current_setting('recovery_min_apply_delay') <> '0' as delays";

    static ReplayMode read(ControlSession control) throws NodeException {
        Rows row = control.execute(QUERY);
        return new ReplayMode("t".equals(row.get(0, "paused")), "t".equals(row.get(0, "delays")));
    }

    boolean pausedOrDelayed() {
        return paused || delayed;
    }
}

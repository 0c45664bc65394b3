package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.LimitPause;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;

/**
 * Whether a standby replays its WAL as it arrives.
 *
 * @param paused whether a pause of replay was requested or reached, other than a {@link LimitPause}
 * @param delayed whether {@code recovery_min_apply_delay} is set
 */
record ReplayMode(boolean paused, boolean delayed) {

    /** The startup process's wait event during the delay. */
    static final String DELAY = "RecoveryApplyDelay";

    /**
     * The only statement that may resume replay. It has no effect where that would shut the server
     * down [T17].
     */
    static final String RESUME = "select pg_wal_replay_resume() where not " + LimitPause.CONDITION;

    private static final String QUERY =
            "select pg_is_wal_replay_paused() and not "
                    + LimitPause.CONDITION
                    + " as paused, current_setting('recovery_min_apply_delay') <> '0' as delays";

    static ReplayMode read(ControlSession control) throws NodeException {
        Rows row = control.execute(QUERY);
        return new ReplayMode(row.isTrue(0, "paused"), row.isTrue(0, "delays"));
    }

    boolean pausedOrDelayed() {
        return paused || delayed;
    }
}

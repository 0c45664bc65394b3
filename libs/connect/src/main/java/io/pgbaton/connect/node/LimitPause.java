package io.pgbaton.connect.node;

/**
 * Recognizes a standby that has paused replay by itself, because {@code max_connections} or a
 * similar limit is lower than on its primary. Resuming that replay shuts the server down
 * (docs/design/failover.md, T17).
 */
public final class LimitPause {

    /**
     * An SQL condition for a standby. Every other pause is between two WAL records. This one is
     * within the record that announces the limits, after that record has advanced the minimum
     * recovery point (PostgreSQL, xlog.c, XLOG_PARAMETER_CHANGE).
     */
    public static final String CONDITION =
            "(case when pg_get_wal_replay_pause_state() = 'paused' then"
                    + " (select min_recovery_end_lsn from pg_control_recovery()) > pg_last_wal_replay_lsn() else false end)";

    private LimitPause() {}
}

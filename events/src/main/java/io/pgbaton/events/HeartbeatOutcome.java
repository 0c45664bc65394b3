package io.pgbaton.events;

/**
 * The outcome of a heartbeat, a small commit that a health-monitor makes on the primary as a client
 * would.
 */
public enum HeartbeatOutcome {
    /** The commit was acknowledged. */
    COMMITTED,
    /** The heartbeat was sent, but no response arrived in time. */
    UNANSWERED,
    /** SQLSTATE 25006: the server is read-only. */
    READ_ONLY,
    /** SQLSTATE 53100: the server's disk is full. */
    DISK_FULL,
    /** Any other failure, which is no evidence of whether commits succeed. */
    FAILED
}

package io.pgbaton.events;

/**
 * The outcome of a probe of a node. Only {@link #REFUSED} proves that no postmaster is listening.
 */
public enum ProbeOutcome {
    /** An authenticated query succeeded. */
    ANSWERED,
    /** A <em>new</em> connection was refused, or reset before authentication. */
    REFUSED,
    /**
     * The server returned SQLSTATE 57P03: it is starting up, shutting down or in crash recovery.
     */
    RESTARTING,
    /** No response arrived in time. */
    SILENT,
    /**
     * The server is running, but returned another error, such as an authentication failure or too
     * many connections.
     */
    REJECTED
}

package io.pgbaton.connect.node;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a connection attempt or a statement fails. The failure is classified as failure
 * detection (the verdict) requires.
 */
public final class NodeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final @Nullable String sqlState;

    /** The way in which a connection attempt or a statement failed. */
    public enum Kind {
        /** A new connection was refused, or reset before authentication: no server is listening. */
        REFUSED,
        /** The server is starting up, shutting down or recovering (SQLSTATE 57P03). */
        RESTARTING,
        /** No response arrived in time, or there is no route to the host. */
        SILENT,
        /**
         * The server is running but rejected the login, for example because authentication failed
         * or there are too many connections.
         */
        REJECTED,
        /**
         * No connection was attempted, because pgbaton's own password file is unusable. This is no
         * evidence about the node.
         */
        NOT_DIALLED,
        /** A server answers at the node's address, but is not identified as that node (I16). */
        UNIDENTIFIED,
        /** The connection of an open session was lost. */
        BROKEN,
        /** The server returned an error for the statement. The session remains usable. */
        SQL
    }

    public NodeException(Kind kind, @Nullable String sqlState, String message) {
        this(kind, sqlState, message, null);
    }

    public NodeException(
            Kind kind, @Nullable String sqlState, String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.kind = kind;
        this.sqlState = sqlState;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the SQLSTATE, or null if the server sent none. */
    public @Nullable String sqlState() {
        return sqlState;
    }
}

package io.pgbaton.connect.pcp;

import org.jspecify.annotations.Nullable;

/** Thrown when a PCP request to pgpool-II fails. The message says what to do about it. */
public final class PcpFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final Kind kind;

    /** The way in which a PCP request failed. */
    public enum Kind {
        /**
         * pgpool did not respond, or its response was incomplete. This also happens briefly after
         * each command, because the PCP process restarts.
         */
        SILENT,
        /**
         * The login failed, because of the user name, the password, or pgbaton's own password file.
         */
        REJECTED,
        /** pgpool responded with an error. */
        REFUSED,
        /** The response is not a valid PCP response. */
        GARBLED
    }

    PcpFailure(Kind kind, String message) {
        this(kind, message, null);
    }

    PcpFailure(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}

package io.pgbaton.operations.requests;

/**
 * Thrown when a request is not carried out. The message says what failed, where, and what to do.
 */
public final class RequestFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The cause of the failure. */
    public enum Kind {
        /** The cluster's current state prevents the request. */
        CONFLICT,
        /** The request cannot succeed as it is. */
        INVALID,
        /** There is no such cluster or operation. */
        NOT_FOUND,
        /** The gateway or its etcd did not respond; the request may be repeated. */
        UNAVAILABLE
    }

    private final Kind kind;

    RequestFailedException(String message) {
        this(Kind.CONFLICT, message);
    }

    public RequestFailedException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    static RequestFailedException invalid(String message) {
        return new RequestFailedException(Kind.INVALID, message);
    }

    public Kind kind() {
        return kind;
    }
}

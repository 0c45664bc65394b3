package io.pgbaton.operations.requests;

/**
 * Thrown when a request is not carried out. The message says what failed, where, and what to do.
 */
public final class RequestFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RequestFailedException(String message) {
        super(message);
    }
}

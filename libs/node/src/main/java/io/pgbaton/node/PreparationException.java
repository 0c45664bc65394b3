package io.pgbaton.node;

/**
 * Thrown when a node's data cannot be prepared. Its one-line message says what failed, where, and
 * what to do.
 */
public final class PreparationException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public PreparationException(String message) {
        super(message);
    }

    public PreparationException(String message, Throwable cause) {
        super(message, cause);
    }
}

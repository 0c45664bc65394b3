package io.pgbaton.operations.measure;

/**
 * Thrown when a measurement cannot be made or verified. The message says what failed, where, and
 * what to do.
 */
final class Unproven extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unproven(String message) {
        super(message);
    }

    Unproven(String message, Throwable cause) {
        super(message, cause);
    }
}

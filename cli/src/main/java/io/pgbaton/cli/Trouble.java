package io.pgbaton.cli;

/**
 * An error that ends a command with exit status 1. Its one-line message says what failed, where,
 * and what to do.
 */
public final class Trouble extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Trouble(String message) {
        super(message);
    }

    public Trouble(String message, Throwable cause) {
        super(message, cause);
    }
}

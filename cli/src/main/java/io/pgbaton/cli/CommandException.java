package io.pgbaton.cli;

/**
 * An error that ends a command with exit status 1. Its one-line message says what failed, where,
 * and what to do.
 */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandException(String message) {
        super(message);
    }

    public CommandException(String message, Throwable cause) {
        super(message, cause);
    }
}

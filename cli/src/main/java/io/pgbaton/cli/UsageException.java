package io.pgbaton.cli;

/**
 * A usage error, which ends a command with exit status 2. Its one-line message says which arguments
 * are wrong, and why.
 */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }
}

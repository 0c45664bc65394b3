package io.pgbaton.backup;

/**
 * Thrown when a backup, restore or drill fails. The message says what failed, where, and what to
 * do.
 */
public class BackupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BackupException(String message) {
        super(message);
    }

    public BackupException(String message, Throwable cause) {
        super(message, cause);
    }
}

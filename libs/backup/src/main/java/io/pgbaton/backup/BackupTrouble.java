package io.pgbaton.backup;

/**
 * Thrown when a backup, restore or drill fails. The message says what failed, where, and what to
 * do.
 */
public class BackupTrouble extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public BackupTrouble(String message) {
        super(message);
    }

    public BackupTrouble(String message, Throwable cause) {
        super(message, cause);
    }
}

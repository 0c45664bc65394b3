package io.pgbaton.backup;

/**
 * Thrown when a repository is readable, but has no backup from which the recovery target can be
 * reached.
 */
public final class NoBackup extends BackupException {
    private static final long serialVersionUID = 1L;

    NoBackup(String message) {
        super(message);
    }
}

package io.pgbaton.backup;

/**
 * Thrown when a repository is readable, but the recovery target cannot be reached from it, or its
 * timeline is in doubt.
 */
public final class UnreachableTarget extends BackupException {
    private static final long serialVersionUID = 1L;

    public UnreachableTarget(String message) {
        super(message);
    }
}

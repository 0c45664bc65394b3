package io.pgbaton.backup;

/**
 * Thrown when a backup cannot start on the chosen standby. The backup can still be taken from the
 * primary.
 */
public final class StandbyBackupException extends BackupException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param why the backup tool's error message
     */
    public StandbyBackupException(String node, String why) {
        super(node + " cannot be backed up: " + why);
    }
}

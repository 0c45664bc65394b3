package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;

/** Thrown when a transaction or a restore point is not in the WAL that follows a backup. */
final class TargetNotFound extends BackupException {
    private static final long serialVersionUID = 1L;

    private final long firstSearchedSegment;

    TargetNotFound(String message, long firstSearchedSegment) {
        super(message);
        this.firstSearchedSegment = firstSearchedSegment;
    }

    /** Returns the number of the segment from which the WAL is known to lack the target. */
    long firstSearchedSegment() {
        return firstSearchedSegment;
    }
}

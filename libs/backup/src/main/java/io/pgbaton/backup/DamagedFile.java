package io.pgbaton.backup;

/** Thrown when a file exists in the repository but cannot be unpacked. */
public final class DamagedFile extends BackupException {

    private static final long serialVersionUID = 1L;

    public DamagedFile(String file) {
        super("WAL segment " + file + " is damaged in the repository");
    }
}

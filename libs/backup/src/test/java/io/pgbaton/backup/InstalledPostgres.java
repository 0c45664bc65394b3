package io.pgbaton.backup;

import static org.junit.jupiter.api.Assumptions.abort;

import io.pgbaton.backup.host.ServerPrograms;

/** Finds PostgreSQL for the unit tests that run its programs. */
public final class InstalledPostgres {

    private InstalledPostgres() {}

    /** Returns the programs of PostgreSQL 17, or skips the test if they are not installed. */
    public static ServerPrograms orSkip() {
        try {
            return ServerPrograms.ofVersion("17");
        } catch (BackupException e) {
            return abort("PostgreSQL 17 is not installed");
        }
    }
}

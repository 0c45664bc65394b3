package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;

/** Determines whether a run's nodes have data checksums, as the {@link PostgresTemplate} does. */
public record DataChecksums(RunFolder run) {
    /** Makes the run create its nodes without checksums. */
    public void disable() {
        RunFolder.writeAtomically(file(), "");
    }

    /** Applies the run's choice to a new copy of the template. */
    void applyTo(Path data) {
        if (Files.exists(file())) {
            Commands.run(
                    new PostgresPrograms(run).folder() + "pg_checksums",
                    "--disable",
                    "--no-sync",
                    "--pgdata=" + data);
        }
    }

    private Path file() {
        return run.folder().resolve("no-data-checksums");
    }
}

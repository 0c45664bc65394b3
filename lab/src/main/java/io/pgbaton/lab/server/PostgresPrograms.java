package io.pgbaton.lab.server;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the PostgreSQL programs of the major version that a run's nodes use. */
public record PostgresPrograms(RunFolder run) {

    /** The oldest major version that the lab runs. */
    public static final int OLDEST = 15;

    /** The default major version. */
    public static final int DEFAULT_VERSION = 17;

    /** The next major version, which the toolbox also has. */
    public static final int NEXT = 18;

    /** The newest major version that the lab runs. */
    public static final int NEWEST = 19;

    private static final String DIRECTORY = Machine.installed("/usr/lib/postgresql/%d/bin/");

    /** Makes the run's nodes use a major version. */
    public void use(int version) {
        RunFolder.writeAtomically(file(), version + "\n");
    }

    /** Returns whether a major version is installed on this machine. */
    public static boolean isInstalled(int version) {
        return Files.isExecutable(Path.of(DIRECTORY.formatted(version), "postgres"));
    }

    /** Returns the directory of the default version's programs, with a trailing slash. */
    public static String usualFolder() {
        return DIRECTORY.formatted(DEFAULT_VERSION);
    }

    /** Returns whether the commit guard is installed. A lab without privileges cannot build it. */
    boolean hasCommitGuard() {
        return Files.exists(Path.of(folder(), "../lib/pgbaton_commit_guard.so"));
    }

    private int version() {
        try {
            return Files.exists(file())
                    ? Integer.parseInt(Files.readString(file()).strip())
                    : DEFAULT_VERSION;
        } catch (IOException e) {
            throw new LabFailure("cannot read " + file(), "Start the lab again.", e);
        }
    }

    private Path file() {
        return run.folder().resolve("postgres-version");
    }

    /** Returns the programs' directory, with a trailing slash. */
    public String folder() {
        return DIRECTORY.formatted(version());
    }
}

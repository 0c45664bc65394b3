package io.pgbaton.backup.host;

import io.pgbaton.backup.BackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Locates the PostgreSQL server programs of one major version on this host.
 *
 * @param directory their directory, or null if they are on the PATH
 */
public record ServerPrograms(@Nullable Path directory) {

    private static final List<String> PLACES =
            List.of("/usr/lib/postgresql/%s/bin", "/usr/pgsql-%s/bin");

    /** Returns the programs for a data directory's major version. */
    public static ServerPrograms of(Path data) {
        return ofVersion(version(data));
    }

    /**
     * Returns the programs of a major version. Searches the directories of the Debian and Red Hat
     * packages, then the PATH.
     */
    public static ServerPrograms ofVersion(String major) {
        return PLACES.stream()
                .map(place -> Path.of(place.formatted(major)))
                .filter(place -> Files.isExecutable(place.resolve("postgres")))
                .findFirst()
                .map(ServerPrograms::new)
                .orElseGet(() -> onPath(major));
    }

    private static ServerPrograms onPath(String major) {
        String missing =
                "PostgreSQL "
                        + major
                        + " is not installed on this host; install it, including the server package";
        try {
            String output = Program.run(List.of("postgres", "--version")).output();
            if (output.matches("(?s).*\\b" + major + "(\\D.*)?")) {
                return new ServerPrograms(null);
            }
        } catch (BackupException e) {
            throw new BackupException(missing, e);
        }
        throw new BackupException(missing);
    }

    private static String version(Path data) {
        try {
            return Files.readString(data.resolve("PG_VERSION")).strip();
        } catch (IOException e) {
            throw new BackupException(
                    data + " has no PG_VERSION file, so it is not a restored data directory", e);
        }
    }

    /** Returns the path of a program, or only its name if it is on the PATH. */
    public String path(String program) {
        return directory == null ? program : directory.resolve(program).toString();
    }

    /** Returns the WAL segment size in bytes, from the copy's control file. */
    public long segmentSize(Path data) {
        Program.Result ended = Program.run(List.of(path("pg_controldata"), "--pgdata=" + data));
        return ended.output()
                .lines()
                .filter(line -> line.startsWith("Bytes per WAL segment:"))
                .map(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow(() ->
                        new BackupException(
                                "the control file of "
                                        + data
                                        + " cannot be read: "
                                        + ended.output().strip()));
    }
}

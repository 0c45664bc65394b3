package io.pgbaton.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles a {@code postgresql.conf} outside the data directory, as on Debian. {@code pg_rewind}
 * starts a killed server once to complete crash recovery, and expects the file in the data
 * directory.
 */
final class SeparateConfiguration {

    private static final Pattern PLACE = Pattern.compile("\"(?:--)?config[_-]file=([^\"]+)\"");

    private SeparateConfiguration() {}

    /**
     * Writes a temporary {@code postgresql.conf} for that crash recovery, if the data directory has
     * none. The file preloads the libraries that may have written WAL records, and allows twice the
     * largest WAL segment size.
     *
     * @return the file, which the caller deletes after the rewind; empty if none is needed
     */
    static Optional<Path> writeTemporaryConfig(Path data, PostgresTools binaries) {
        Path file = data.resolve("postgresql.conf");
        if (Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String libraries =
                    lastConfigFile(data)
                            .map(place -> binaries.setting("shared_preload_libraries", data, place))
                            .orElse("");
            Files.writeString(
                    file,
                    """
                    shared_preload_libraries = '%s'
                    min_wal_size = 2GB
                    max_wal_size = 4GB
                    """
                            .formatted(libraries.replace("'", "''")));
            return Optional.of(file);
        } catch (IOException e) {
            throw new PreparationException("cannot write " + file + ": " + e, e);
        }
    }

    /**
     * Returns the value that a setting gets at the next start, or an empty string if the files
     * cannot be read.
     */
    static String setting(String name, Path data, PostgresTools binaries) {
        return binaries.setting(name, data, file(data));
    }

    /**
     * Returns the main configuration file, which is in the data directory unless known otherwise.
     */
    static Path file(Path data) {
        Path usual = data.resolve("postgresql.conf");
        try {
            return lastConfigFile(data).orElse(usual);
        } catch (IOException e) {
            return usual;
        }
    }

    /**
     * Returns the configuration file that the server last ran with, according to {@code
     * postmaster.opts}.
     */
    private static Optional<Path> lastConfigFile(Path data) throws IOException {
        Path options = data.resolve("postmaster.opts");
        if (!Files.exists(options)) {
            return Optional.empty();
        }
        Matcher named = PLACE.matcher(Files.readString(options));
        return named.find() ? Optional.of(Path.of(named.group(1))) : Optional.empty();
    }
}

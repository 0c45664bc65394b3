package io.pgbaton.cli.node;

import io.pgbaton.cli.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A configuration that does not lie in the data directory, as Debian has it. {@code pg_rewind}
 * starts a killed server once, to finish its recovery, and looks for it there.
 */
final class SeparateConfiguration {

    private static final Pattern PLACE = Pattern.compile("\"config_file=([^\"]+)\"");

    private SeparateConfiguration() {}

    /**
     * Puts what that start needs into the data directory, where it has no configuration of its own:
     * libraries that may have written to the log, and room for twice the largest WAL segment.
     *
     * @return the file, which is to be deleted after that; empty where none is needed
     */
    static Optional<Path> lend(Path data, Binaries binaries) {
        Path file = data.resolve("postgresql.conf");
        if (Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String libraries =
                    place(data)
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
            throw new Trouble("cannot write " + file + ": " + e, e);
        }
    }

    /** The value that a setting gets at the next start; empty if the files cannot be read. */
    static String setting(String name, Path data, Binaries binaries) {
        try {
            return binaries.setting(
                    name, data, place(data).orElse(data.resolve("postgresql.conf")));
        } catch (IOException e) {
            return "";
        }
    }

    /** Where the server had it when it ran last. */
    private static Optional<Path> place(Path data) throws IOException {
        Path options = data.resolve("postmaster.opts");
        if (!Files.exists(options)) {
            return Optional.empty();
        }
        Matcher named = PLACE.matcher(Files.readString(options));
        return named.find() ? Optional.of(Path.of(named.group(1))) : Optional.empty();
    }
}

package io.pgbaton.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds a {@code postgresql.conf} outside the data directory, as on Debian. */
final class SeparateConfiguration {

    private static final Pattern PLACE = Pattern.compile("\"(?:--)?config[_-]file=([^\"]+)\"");

    private SeparateConfiguration() {}

    /**
     * Returns the options that run a server with its own configuration on a data directory that was
     * moved. If the configuration cannot be found, the server gets PostgreSQL's defaults, and room
     * for two WAL segments of the largest size.
     */
    static List<String> optionsForMovedData(Path data) {
        List<String> options = new ArrayList<>(List.of("-D", data.toString()));
        options.add("--data_directory=" + data);
        options.addAll(
                Stream.of(file(data), data.resolve("postgresql.conf"))
                        .filter(Files::isReadable)
                        .findFirst()
                        .map(file -> List.of("--config_file=" + file))
                        .orElse(
                                List.of(
                                        "--config_file=/dev/null",
                                        "--min_wal_size=2GB",
                                        "--max_wal_size=4GB")));
        return options;
    }

    /**
     * Returns the value that a setting gets at the next start, or an empty string if the files
     * cannot be read.
     */
    static String setting(String name, Path data, PostgresTools tools) {
        return tools.setting(name, data, file(data));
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

package io.pgbaton.backup.tool;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.StandbyServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Overrides the user's pgBackRest settings, from its configuration file or the environment, that
 * must not apply to pgbaton's commands: where a restore writes, and which servers a backup
 * contacts. Command-line options take precedence over both sources, and {@code --reset-NAME} resets
 * an option to its default (pgBackRest, parse.c).
 *
 * @param file the pgBackRest configuration file
 * @param ours the environment of this process
 */
record PgBackRestSettings(Path file, Map<String, String> ours) {

    /**
     * Options that ensure that a restore is complete and stays within the copy's own directories.
     */
    static final List<String> RESTORE =
            List.of(
                    "--reset-archive-mode",
                    "--reset-db-exclude",
                    "--reset-db-include",
                    "--reset-link-all",
                    "--reset-link-map",
                    "--reset-pg1-host",
                    "--reset-recovery-option",
                    "--reset-tablespace-map");

    /**
     * Options that make {@code archive-get} fetch a single file directly, without a spool directory
     * that a server on this host may also use.
     */
    static final List<String> FETCH = List.of("--reset-archive-async", "--reset-pg1-host");

    /** Options that ensure that a backup is complete and that its pages are verified. */
    static final List<String> BACKUP =
            List.of(
                    "--reset-exclude",
                    "--reset-archive-check",
                    "--reset-checksum-page",
                    "--reset-page-header-check");

    /**
     * Returns the options that make retention follow the cluster file: a number of full backups,
     * and all WAL since the oldest.
     */
    static List<String> retentionOptions(int repository) {
        return Stream.of(
                        "--repo%d-retention-full-type=count",
                        "--reset-repo%d-retention-archive",
                        "--reset-repo%d-retention-archive-type",
                        "--reset-repo%d-retention-diff")
                .map(option -> option.formatted(repository))
                .toList();
    }

    /** The default locations of pgBackRest's configuration file. */
    private static final Set<Path> DEFAULTS =
            Set.of(Path.of("/etc/pgbackrest/pgbackrest.conf"), Path.of("/etc/pgbackrest.conf"));

    /** Matches a user's setting for the first server ({@code pg1}), such as a certificate. */
    private static final Pattern FIRST_SERVER =
            Pattern.compile("(?:pg|db)1-([a-z-]+)\\s*=\\s*(.+)");

    private static final String FIRST_SERVER_HERE = "PGBACKREST_PG1_";

    private static final Path INCLUDED = Path.of("/etc/pgbackrest/conf.d");

    /**
     * The environment variable that names a directory of additional configuration files. pgBackRest
     * reads them regardless of which main file it is given.
     */
    private static final String INCLUDE = "PGBACKREST_CONFIG_INCLUDE_PATH";

    /**
     * Matches an option for any server but the first. pgBackRest accepts both the current prefix
     * (pg2-path) and the old one (db2-path).
     */
    private static final Pattern OTHER_SERVER =
            Pattern.compile("(?m)^\\h*+((?:pg|db)(?!1-)\\d+-[a-z-]+)\\s*=");

    /**
     * Matches the environment variables that are passed on to pgBackRest. Those that control a
     * single command are excluded; the rest are settings.
     */
    private static final Pattern INHERITED =
            Pattern.compile(
                    "PGBACKREST_(?!CONFIG|DRY_RUN|EXEC_ID|FILTER|FORCE|IGNORE_MISSING|ONLINE|OUTPUT"
                            + "|PG=|PG(?!1_)\\d+_|RAW|RECURSE|REFERENCE|REPO=|REPORT|SET=|SORT|STANZA"
                            + "|TARGET|TYPE|VERBOSE).*");

    /**
     * Returns the options that name the configuration file, and the include directory that
     * pgBackRest would read by default.
     */
    List<String> configOptions() {
        List<String> command = new ArrayList<>(List.of("--config=" + file));
        included().ifPresent(directory -> command.add("--config-include-path=" + directory));
        return command;
    }

    /**
     * Returns the variables of this process's environment that are passed to pgBackRest, such as a
     * repository's key.
     */
    Map<String, String> environment() {
        Map<String, String> settings = new TreeMap<>();
        ours.forEach((name, value) -> {
            if (INHERITED.matcher(name + "=").matches()) {
                settings.put(name, value);
            }
        });
        return settings;
    }

    /**
     * Returns options that reset all servers but the first, which each command specifies itself.
     * With a file that lists every node, pgBackRest would find the primary twice, or contact a dead
     * node.
     */
    List<String> oneServerOptions() {
        SortedSet<String> words = new TreeSet<>();
        for (Path part : parts()) {
            Matcher option = OTHER_SERVER.matcher(read(part));
            while (option.find()) {
                words.add("--reset-" + option.group(1));
            }
        }
        return List.copyOf(words);
    }

    /**
     * Returns options that reset all servers but the first, and add a standby as the second server,
     * with the connection settings of the first.
     *
     * @param stanza the stanza whose section of the file overrides the global one
     */
    List<String> twoServerOptions(String stanza, StandbyServer second) {
        SortedMap<String, String> options = firstServer(stanza);
        options.put("host-type", "tls");
        options.put("host", second.host());
        options.put("path", second.data());
        options.put("port", Integer.toString(second.port()));
        options.put("socket-path", second.sockets());
        List<String> command = new ArrayList<>(oneServerOptions());
        // An option cannot be set and reset at once.
        command.removeIf(
                word -> options.containsKey(word.replaceFirst("^--reset-(?:pg|db)2-", "")));
        options.forEach((name, value) -> command.add("--pg2-" + name + "=" + value));
        return command;
    }

    /** Returns the port on which every node's pgBackRest server listens. */
    String port(String stanza) {
        return firstServer(stanza).getOrDefault("host-port", "8432");
    }

    private SortedMap<String, String> firstServer(String stanza) {
        Map<String, Map<String, String>> sections = new HashMap<>();
        for (Path part : parts()) {
            String section = "";
            for (String line : read(part).lines().map(String::strip).toList()) {
                Matcher option = FIRST_SERVER.matcher(line);
                if (line.startsWith("[") && line.endsWith("]")) {
                    section = line.substring(1, line.length() - 1);
                } else if (option.matches()) {
                    sections.computeIfAbsent(section, any -> new HashMap<>())
                            .put(option.group(1), option.group(2));
                }
            }
        }
        SortedMap<String, String> options = new TreeMap<>();
        for (String section : List.of("global", "global:backup", stanza, stanza + ":backup")) {
            options.putAll(sections.getOrDefault(section, Map.of()));
        }
        ours.forEach((name, value) -> {
            if (name.startsWith(FIRST_SERVER_HERE)) {
                options.put(
                        name.substring(FIRST_SERVER_HERE.length())
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '-'),
                        value);
            }
        });
        return options;
    }

    private Optional<Path> included() {
        String named = ours.get(INCLUDE);
        return named == null
                ? Optional.of(INCLUDED)
                        .filter(directory -> DEFAULTS.contains(file.normalize()))
                        .filter(Files::isDirectory)
                : Optional.of(Path.of(named));
    }

    private List<Path> parts() {
        List<Path> parts = new ArrayList<>(List.of(file));
        Optional<Path> included = included();
        if (included.isPresent()) {
            try (Stream<Path> files = Files.list(included.get())) {
                files.filter(part -> part.toString().endsWith(".conf")).forEach(parts::add);
            } catch (IOException e) {
                throw unreadable(included.get(), e);
            }
        }
        return parts;
    }

    private static String read(Path part) {
        try {
            return Files.readString(part, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw unreadable(part, e);
        }
    }

    private static BackupException unreadable(Path path, IOException e) {
        return new BackupException("cannot read " + path + ": " + e.getMessage(), e);
    }
}

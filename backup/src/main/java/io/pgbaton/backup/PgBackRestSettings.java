package io.pgbaton.backup;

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
 * What somebody has set for pgBackRest, in its configuration file or in the environment, and does
 * not hold for what pgbaton runs: where a restore writes to, and which servers a backup asks. An
 * option of the command line goes before all of that, and {@code --reset-NAME} gives one its
 * default again (pgBackRest, parse.c).
 *
 * @param file the configuration file
 * @param ours this process' environment
 */
record PgBackRestSettings(Path file, Map<String, String> ours) {

    /** A copy is whole, and in its own folders. */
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

    /** A file is fetched alone, and not by way of a folder that a server on this host may have. */
    static final List<String> FETCH = List.of("--reset-archive-async", "--reset-pg1-host");

    /** A backup is whole, and its pages are looked at. */
    static final List<String> BACKUP =
            List.of(
                    "--reset-exclude",
                    "--reset-archive-check",
                    "--reset-checksum-page",
                    "--reset-page-header-check");

    /** So many are kept as the cluster file says, with the log since the oldest. */
    static List<String> expire(int repository) {
        return Stream.of(
                        "--repo%d-retention-full-type=count",
                        "--reset-repo%d-retention-archive",
                        "--reset-repo%d-retention-archive-type",
                        "--reset-repo%d-retention-diff")
                .map(option -> option.formatted(repository))
                .toList();
    }

    /** Where it looks for its settings unless it is told otherwise. */
    private static final Set<Path> DEFAULTS =
            Set.of(Path.of("/etc/pgbackrest/pgbackrest.conf"), Path.of("/etc/pgbackrest.conf"));

    /** What somebody has set for the first server, certificates above all. */
    private static final Pattern FIRST_SERVER =
            Pattern.compile("(?:pg|db)1-([a-z-]+)\\s*=\\s*(.+)");

    private static final String FIRST_SERVER_HERE = "PGBACKREST_PG1_";

    private static final Path INCLUDED = Path.of("/etc/pgbackrest/conf.d");

    /** Names another folder of more files; it reads them whichever file it is given. */
    private static final String INCLUDE = "PGBACKREST_CONFIG_INCLUDE_PATH";

    /** What was once called db2-path is pg2-path now, and both are understood. */
    private static final Pattern OTHER_SERVER =
            Pattern.compile("(?m)^\\h*+((?:pg|db)(?!1-)\\d+-[a-z-]+)\\s*=");

    /** These say what a single command does; the others are settings. */
    private static final Pattern INHERITED =
            Pattern.compile(
                    "PGBACKREST_(?!CONFIG|DRY_RUN|EXEC_ID|FILTER|FORCE|IGNORE_MISSING|ONLINE|OUTPUT"
                            + "|PG=|PG(?!1_)\\d+_|RAW|RECURSE|REFERENCE|REPO=|REPORT|SET=|SORT|STANZA"
                            + "|TARGET|TYPE|VERBOSE).*");

    /** Its words for the command line: what it reads by itself is named with the file. */
    List<String> words() {
        List<String> words = new ArrayList<>(List.of("--config=" + file));
        included().ifPresent(folder -> words.add("--config-include-path=" + folder));
        return words;
    }

    /** What it is to have of this process' environment, such as a repository's key. */
    Map<String, String> environment() {
        Map<String, String> settings = new TreeMap<>();
        ours.forEach(
                (name, value) -> {
                    if (INHERITED.matcher(name + "=").matches()) {
                        settings.put(name, value);
                    }
                });
        return settings;
    }

    /**
     * Takes out all servers but the first, which each command names anew. A file that lists every
     * node would have it find the primary twice, or a dead node.
     */
    List<String> oneServer() {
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
     * Takes out all servers but the first, and names a second one, which is reached in the way that
     * is set for the first.
     *
     * @param stanza whose section of the file goes before the general one
     */
    List<String> twoServers(String stanza, StandbyServer second) {
        SortedMap<String, String> options = firstServer(stanza);
        options.put("host-type", "tls");
        options.put("host", second.host());
        options.put("path", second.data());
        options.put("port", Integer.toString(second.port()));
        options.put("socket-path", second.sockets());
        List<String> words = new ArrayList<>(oneServer());
        // An option cannot be set and reset at once.
        words.removeIf(word -> options.containsKey(word.replaceFirst("^--reset-(?:pg|db)2-", "")));
        options.forEach((name, value) -> words.add("--pg2-" + name + "=" + value));
        return words;
    }

    /** Where the pgBackRest servers of all nodes listen. */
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
        ours.forEach(
                (name, value) -> {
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
                        .filter(folder -> DEFAULTS.contains(file.normalize()))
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

    private static BackupTrouble unreadable(Path path, IOException e) {
        return new BackupTrouble("cannot read " + path + ": " + e.getMessage(), e);
    }
}

package io.pgbaton.operations.upgrade;

import io.pgbaton.backup.host.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Extracts the reason for a pg_upgrade failure. pg_upgrade only refers to files in its output
 * directory, which the next attempt deletes.
 */
final class PgUpgradeFailure {

    private static final Pattern LOG = Pattern.compile("\"?([^\\s\"]+\\.log)\"?");
    private static final Pattern ERROR = Pattern.compile("pg_\\w+: error: ");
    private static final int MAX_LENGTH = 600;
    private static final int TAIL_LINES = 3;

    private PgUpgradeFailure() {}

    /**
     * Returns the exit status and pg_upgrade's own description of the failure.
     *
     * @param made the new data directory
     */
    static String of(Path made, Program.Result ended) {
        try {
            String found = readReportFiles(made.resolve("pg_upgrade_output.d"));
            if (found.isEmpty()) {
                Matcher log = LOG.matcher(ended.output());
                found = log.find() ? last(Files.readString(Path.of(log.group(1)))) : "";
            }
            return shown(ended, found);
        } catch (IOException | UncheckedIOException e) {
            return shown(ended, "");
        }
    }

    private static String shown(Program.Result ended, String found) {
        String message = found.isEmpty() ? last(ended.output()) : found;
        return "pg_upgrade exited with status "
                + ended.status()
                + (message.isEmpty()
                        ? ""
                        : ": " + message.substring(0, Math.min(message.length(), MAX_LENGTH)));
    }

    /**
     * Returns the contents of pg_upgrade's report files, of which there is one for each failed
     * check.
     */
    private static String readReportFiles(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return "";
        }
        List<Path> lists;
        try (Stream<Path> files = Files.walk(directory)) {
            lists = files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
        }
        StringBuilder found = new StringBuilder();
        for (Path list : lists) {
            found.append(found.isEmpty() ? "" : "; ")
                    .append(joined(Files.readString(list).lines()));
        }
        return found.toString();
    }

    /**
     * Returns the last lines of a log. They include an error of pg_dump or pg_restore, which is
     * followed by a statement of any length.
     */
    private static String last(String text) {
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        int tail = Math.max(0, lines.size() - TAIL_LINES);
        int first =
                IntStream.range(0, tail)
                        .filter(line -> ERROR.matcher(lines.get(line)).lookingAt())
                        .findFirst()
                        .orElse(tail);
        return joined(lines.stream().skip(first));
    }

    private static String joined(Stream<String> lines) {
        return lines.map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("; "));
    }
}

package io.pgbaton.cluster.spec;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a command that acts on one node, such as {@code spec.fence} or {@code spec.restart}. */
final class CommandReader {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\s*([A-Za-z0-9_.-]+)\\s*}");

    private CommandReader() {}

    /**
     * Reads one command; returns null if its section is absent.
     *
     * @param timeout the default timeout
     * @param longest the maximum timeout that the section may set
     */
    static ClusterSpec.@Nullable Command read(
            Section spec, String key, Duration timeout, Duration longest) {
        if (!spec.has(key)) {
            spec.optionalSection(key);
            return null;
        }
        Section section = spec.optionalSection(key);
        List<String> words = new ArrayList<>();
        section.requiredList("command", ValueSyntax.WORD).forEach(word -> words.add(word.value()));
        if (!words.isEmpty()) {
            checkProgram(words.getFirst(), section);
            checkPlaceholders(words, section);
        }
        Duration bound =
                section.optional(
                        "timeout", timeout, ScalarReader.duration(Duration.ofMillis(100), longest));
        section.reportUnknownKeys();
        return new ClusterSpec.Command(words, bound);
    }

    private static void checkProgram(String program, Section section) {
        if (program.isBlank()) {
            section.reportProblem(
                    "command", "has a blank program name; put the program first in the list");
        } else if (program.contains("/") && !program.startsWith("/")) {
            section.reportProblem(
                    "command",
                    ScalarReader.abbreviate(program)
                            + " is a relative path, which depends on the coordinator's working directory; use an absolute"
                            + " path, or a program name on the coordinator's PATH");
        }
    }

    /**
     * Checks that a command has a placeholder, and only known ones. Without a placeholder it would
     * act on the same machine for every node.
     */
    private static void checkPlaceholders(List<String> words, Section section) {
        boolean reported = false;
        for (String word : words) {
            Matcher matcher = PLACEHOLDER.matcher(word);
            while (matcher.find()) {
                reported = true;
                if (!matcher.group().equals("{host}") && !matcher.group().equals("{node}")) {
                    section.reportProblem(
                            "command",
                            matcher.group() + " is not a known placeholder; use {host} or {node}");
                }
            }
        }
        if (!reported) {
            section.reportProblem(
                    "command",
                    "has no placeholder, so it would do the same for every node; identify the node"
                            + " with {host} or {node}");
        }
    }
}

package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.toSet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The subjects of the long tests, each with the patterns for the paths of its sources. */
record Subjects(Map<String, List<Pattern>> patterns) {

    /** The subject of the files that no long test depends on. */
    static final String NONE = "none";

    static Subjects of(Path checkout) {
        return parse(TextFiles.read(checkout.resolve("lab/long-tests.txt")));
    }

    static Subjects parse(String table) {
        Map<String, List<Pattern>> patterns = new LinkedHashMap<>();
        List<Pattern> current = new ArrayList<>();
        for (String row : TextFiles.rows(table)) {
            if (Character.isWhitespace(row.charAt(0))) {
                current.add(Pattern.compile(row.strip()));
            } else {
                current = patterns.computeIfAbsent(row.strip(), _ -> new ArrayList<>());
            }
        }
        return new Subjects(patterns);
    }

    /** Returns the subjects of a file: only {@link #NONE} if that matches, and none if unmapped. */
    Set<String> ofFile(String path) {
        Set<String> subjects =
                patterns.entrySet().stream()
                        .filter(e -> e.getValue().stream().anyMatch(p -> p.matcher(path).find()))
                        .map(Map.Entry::getKey)
                        .collect(toSet());
        return subjects.contains(NONE) ? Set.of(NONE) : subjects;
    }
}

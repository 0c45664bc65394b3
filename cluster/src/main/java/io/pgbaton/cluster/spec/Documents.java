package io.pgbaton.cluster.spec;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;

/**
 * Parts a file into the documents that {@code ---} stands between. Each keeps its line numbers, by
 * empty lines in the place of those before it.
 */
public final class Documents {

    /** The most characters in all documents together, with the empty lines before each. */
    private static final int LONGEST = 10 * ClusterSpecReader.LONGEST;

    private Documents() {}

    /**
     * Those that declare anything; the whole text where it has one, does not parse, or is too long
     * or too deeply nested: its reader reports that.
     *
     * @throws InvalidSpec if it has so many documents that reading them would take long
     */
    public static List<String> of(String yaml) {
        if (yaml.length() > ClusterSpecReader.LONGEST) {
            return List.of(yaml);
        }
        List<Integer> starts = new ArrayList<>();
        List<Boolean> declares = new ArrayList<>();
        LoaderOptions options = new LoaderOptions();
        CodePointOffsets offsets = new CodePointOffsets(yaml);
        int depth = 0;
        try {
            for (Event event : new Yaml(options).parse(new StringReader(yaml))) {
                // The parser has no limit of its own, and gets slower with each level.
                depth +=
                        event instanceof CollectionStartEvent
                                ? 1
                                : event instanceof CollectionEndEvent ? -1 : 0;
                if (depth > options.getNestingDepthLimit() + 1) {
                    return List.of(yaml);
                }
                if (event instanceof DocumentStartEvent) {
                    starts.add(starts.isEmpty() ? 0 : offsets.of(event.getStartMark().getIndex()));
                    declares.add(false);
                } else if (event instanceof MappingStartEvent) {
                    declares.set(declares.size() - 1, true);
                }
            }
        } catch (YAMLException e) {
            return List.of(yaml);
        }
        List<String> documents = split(yaml, starts, declares);
        return starts.size() < 2 || documents.isEmpty() ? List.of(yaml) : documents;
    }

    private static List<String> split(String yaml, List<Integer> starts, List<Boolean> declares) {
        List<String> documents = new ArrayList<>();
        int lines = 0;
        long total = 0;
        for (int i = 0; i < starts.size(); i++) {
            int end = i + 1 < starts.size() ? starts.get(i + 1) : yaml.length();
            String text = yaml.substring(starts.get(i), end);
            if (declares.get(i)) {
                total += lines + text.length();
                if (total > LONGEST) {
                    Problems problems = new Problems("the file", false);
                    problems.add(
                            lines + 1,
                            "",
                            "has too many documents; move those from here on to another file");
                    throw problems.found();
                }
                documents.add("\n".repeat(lines) + text);
            }
            lines += (int) text.chars().filter(c -> c == '\n').count();
        }
        return documents;
    }
}

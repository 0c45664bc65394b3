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
 * Splits a YAML file into the documents separated by {@code ---}. The preceding documents are
 * replaced by empty lines, so that each document keeps its line numbers.
 */
public final class Documents {

    /**
     * The maximum total length of all documents in characters, including the empty lines added
     * before each.
     */
    private static final int MAX_LENGTH = 10 * ClusterSpecReader.MAX_LENGTH;

    private Documents() {}

    /**
     * Returns the documents that declare anything. Returns the whole text if it has only one
     * document, or if it cannot be parsed, is too long or is too deeply nested; the document's
     * reader then reports the problem.
     *
     * @throws InvalidSpec if the text has so many documents that reading them would take too long
     */
    public static List<String> of(String yaml) {
        if (yaml.length() > ClusterSpecReader.MAX_LENGTH) {
            return List.of(yaml);
        }
        List<Integer> starts = new ArrayList<>();
        List<Boolean> declares = new ArrayList<>();
        LoaderOptions options = new LoaderOptions();
        CodePointOffsets offsets = new CodePointOffsets(yaml);
        int depth = 0;
        try {
            for (Event event : new Yaml(options).parse(new StringReader(yaml))) {
                // Limit the nesting depth here: the parser does not, and it gets slower with each
                // level.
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
                if (total > MAX_LENGTH) {
                    Problems problems = new Problems("the file", false);
                    problems.add(
                            lines + 1,
                            "",
                            "has too many documents; move this one and the following ones to another file");
                    throw problems.found();
                }
                documents.add("\n".repeat(lines) + text);
            }
            lines += (int) text.chars().filter(c -> c == '\n').count();
        }
        return documents;
    }
}

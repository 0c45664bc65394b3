package io.pgbaton.cluster.spec;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * One YAML mapping of a cluster file. It returns typed values and reports missing or invalid ones
 * to {@link Problems}; {@link #reportUnknownKeys} reports the keys that were never read. For an
 * invalid value it returns a placeholder, which is never used because the file is rejected.
 */
final class Section {

    private final String path;
    private final int line;
    private final Map<String, Entry> entries;
    private final Problems problems;
    private final Set<String> known = new TreeSet<>();
    private final Set<String> foreign = new TreeSet<>();
    private final boolean broken;

    private record Entry(int line, Node value) {}

    /** An item of a list of scalars. */
    record Item<T>(T value, int line) {}

    private Section(
            String path, int line, Map<String, Entry> entries, Problems problems, boolean broken) {
        this.path = path;
        this.line = line;
        this.entries = entries;
        this.problems = problems;
        this.broken = broken;
    }

    static Section of(Node node, String path, Problems problems) {
        int line = lineOf(node);
        Map<String, Entry> entries = new LinkedHashMap<>();
        if (!(node instanceof MappingNode mapping)) {
            problems.add(
                    line,
                    path,
                    kind(node) + " was found where a mapping of keys to values is expected");
            return new Section(path, line, entries, problems, true);
        }
        for (NodeTuple tuple : mapping.getValue()) {
            int at = lineOf(tuple.getKeyNode());
            if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                problems.add(at, path, kind(tuple.getKeyNode()) + " cannot be a key");
                continue;
            }
            Entry before = entries.get(key.getValue());
            if (before == null) {
                entries.put(key.getValue(), new Entry(at, tuple.getValueNode()));
            } else {
                String reason =
                        "is set twice (also line " + before.line() + "); remove one of them";
                problems.add(at, child(path, key.getValue()), reason);
            }
        }
        return new Section(path, line, entries, problems, false);
    }

    /** Returns the value of a key, or the fallback if the key is absent. */
    <T> T optional(String key, T fallback, ScalarReader<T> reading) {
        Node node = find(key);
        return node == null ? fallback : scalar(node, path(key), fallback, reading);
    }

    /** Returns the value of a key; null if the key is absent. */
    <T> @Nullable T nullable(String key, ScalarReader<T> reading) {
        return optional(key, Optional.<T>empty(), scalar -> Optional.of(reading.of(scalar)))
                .orElse(null);
    }

    /** Returns the value of a key, and reports a problem if the key is absent. */
    <T> T required(String key, T placeholder, ScalarReader<T> reading) {
        if (find(key) == null) {
            reportMissing(key);
        }
        return optional(key, placeholder, reading);
    }

    /** Returns the file path that a key names; null if the key is absent. */
    @Nullable Path optionalFile(String key) {
        return find(key) == null ? null : required(key, Path.of("/"), ScalarReader.absolutePath());
    }

    /** Returns a subsection, or an empty one if the key is absent. */
    Section optionalSection(String key) {
        Node node = find(key);
        return node == null
                ? new Section(path(key), line, Map.of(), problems, broken)
                : of(node, path(key), problems);
    }

    /**
     * Returns a required subsection. If it is absent, that is reported once, and not again for each
     * of its keys.
     */
    Section requiredSection(String key) {
        Node node = find(key);
        if (node == null) {
            reportMissing(key);
            return new Section(path(key), line, Map.of(), problems, true);
        }
        return of(node, path(key), problems);
    }

    /** Returns a list of subsections; empty if the key is absent. */
    List<Section> sections(String key) {
        List<Section> sections = new ArrayList<>();
        List<Node> nodes = items(key);
        for (int i = 0; i < nodes.size(); i++) {
            sections.add(of(nodes.get(i), path(key) + "[" + i + "]", problems));
        }
        return sections;
    }

    /**
     * Returns a list of scalars; empty if the key is absent. Invalid items are reported and left
     * out.
     */
    <T> List<Item<T>> list(String key, ScalarReader<T> reading) {
        List<Item<T>> list = new ArrayList<>();
        List<Node> nodes = items(key);
        for (int i = 0; i < nodes.size(); i++) {
            Node node = nodes.get(i);
            String at = path(key) + "[" + i + "]";
            try {
                if (node instanceof ScalarNode scalar && !scalar.getTag().equals(Tag.NULL)) {
                    list.add(new Item<>(reading.of(scalar), lineOf(node)));
                } else {
                    problems.add(
                            lineOf(node),
                            at,
                            kind(node) + " was found where a single value is expected");
                }
            } catch (ScalarReader.Refused e) {
                problems.add((ScalarNode) node, at, e);
            }
        }
        return list;
    }

    /** Returns a list of scalars, and reports a problem if it is absent or empty. */
    <T> List<Item<T>> requiredList(String key, ScalarReader<T> reading) {
        List<Item<T>> list = list(key, reading);
        if (find(key) == null) {
            reportMissing(key);
        } else if (find(key) instanceof SequenceNode nodes && nodes.getValue().isEmpty()) {
            reportProblem(key, "is empty; list at least one value");
        }
        return list;
    }

    /**
     * Rejects a key that does not apply to this kind of section, with the given reason. In a stored
     * file the key is ignored.
     */
    void rejectInapplicable(String key, String reason) {
        foreign.add(key);
        if (has(key) && !problems.stored()) {
            reportProblem(key, reason);
        }
    }

    /** Reports a missing key, unless the whole section is missing or invalid. */
    private void reportMissing(String key) {
        if (!broken) {
            problems.add(line, path(key), "is missing; it has no default");
        }
    }

    /** Reports a problem with a key's value. */
    void reportProblem(String key, String reason) {
        problems.add(line(key), path(key), reason);
    }

    /** Reports all keys that were not read as unknown. Call this after reading every known key. */
    void reportUnknownKeys() {
        if (problems.stored()) {
            return;
        }
        entries.forEach((key, entry) -> {
            if (!known.contains(key) && !foreign.contains(key)) {
                problems.add(entry.line(), path(key), "unknown key; " + suggestion(key));
            }
        });
    }

    /**
     * Returns whether the file was already accepted and stored, so that unknown keys are ignored.
     */
    boolean stored() {
        return problems.stored();
    }

    /**
     * Returns whether a key in a stored file has a value that is not a constant of the enum, and
     * therefore comes from a later version.
     */
    <E extends Enum<E>> boolean isLater(String key, Class<E> type) {
        return problems.stored() && !ScalarReader.names(type).contains(text(key));
    }

    /**
     * Returns the text of a key's value; empty if the key is absent or its value is not a scalar.
     */
    String text(String key) {
        Entry entry = entries.get(key);
        return entry != null && entry.value() instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    /** Returns the keys of a section whose keys the user chooses. */
    List<String> keys() {
        return List.copyOf(entries.keySet());
    }

    boolean has(String key) {
        return entries.containsKey(key);
    }

    /** Returns the line number of a key, or of the section if the key is absent. */
    int line(String key) {
        Entry entry = entries.get(key);
        return entry == null ? line : entry.line();
    }

    private String suggestion(String key) {
        return NearestName.to(key, known)
                .map(name -> "did you mean " + name + "?")
                .orElse("valid keys here: " + String.join(", ", known));
    }

    private List<Node> items(String key) {
        Node node = find(key);
        if (node instanceof SequenceNode sequence) {
            return sequence.getValue();
        }
        if (node != null) {
            String reason = kind(node) + " was found where a list is expected";
            if (node instanceof ScalarNode one
                    && one.getTag().equals(Tag.STR)
                    && one.getValue().matches("[A-Za-z0-9_][\\w.-]*")) {
                problems.add(
                        one,
                        path(key),
                        new ScalarReader.Refused(reason, "[\"" + one.getValue() + "\"]"));
            } else {
                problems.add(lineOf(node), path(key), reason);
            }
        }
        return List.of();
    }

    private <T> T scalar(Node node, String at, T fallback, ScalarReader<T> reading) {
        if (!(node instanceof ScalarNode scalar) || scalar.getTag().equals(Tag.NULL)) {
            problems.add(
                    lineOf(node), at, kind(node) + " was found where a single value is expected");
            return fallback;
        }
        try {
            return reading.of(scalar);
        } catch (ScalarReader.Refused e) {
            problems.add(scalar, at, e);
            return fallback;
        }
    }

    private @Nullable Node find(String key) {
        known.add(key);
        Entry entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    private String path(String key) {
        return child(path, key);
    }

    private static String child(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    private static String kind(Node node) {
        return switch (node) {
            case MappingNode m -> "a mapping";
            case SequenceNode s -> "a list";
            case ScalarNode s when s.getTag().equals(Tag.NULL) -> "nothing";
            default -> "a single value";
        };
    }

    private static int lineOf(Node node) {
        return node.getStartMark() == null ? 1 : node.getStartMark().getLine() + 1;
    }
}

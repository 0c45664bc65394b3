package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.YamlTree;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Merges the changes that a tool has made to its cluster file into the current file, keeping the
 * values that others have set (a three-way merge). Nodes and pools are matched by name. An entry
 * that one side has removed stays removed, even if the other side has changed it. Performs no I/O.
 */
final class ThreeWayMerge {

    private final List<String> conflicts = new ArrayList<>();

    private ThreeWayMerge() {}

    /**
     * The result of a merge.
     *
     * @param yaml the merged cluster file
     * @param conflicts one line for each value that both sides have changed, to different values
     */
    record Merged(String yaml, List<String> conflicts) {}

    /**
     * Merges three versions of a cluster file, each of which must be valid.
     *
     * @param last the file that the tool applied last time; if null, missing values are added and
     *     nothing is removed
     * @param next the file that the tool applies now
     * @param current the current file, regardless of who applied it
     */
    static Merged of(@Nullable String last, String next, String current) {
        ThreeWayMerge changes = new ThreeWayMerge();
        Node now = YamlTree.read(current, true);
        Object before = toPlainValue(now);
        Node merged =
                changes.merge(
                        "",
                        last == null ? null : YamlTree.read(last, true),
                        YamlTree.read(next, true),
                        now);
        String yaml =
                merged == null || before.equals(toPlainValue(merged))
                        ? current
                        : YamlTree.write(merged);
        return new Merged(yaml, changes.conflicts);
    }

    private @Nullable Node merge(
            String path, @Nullable Node last, @Nullable Node next, @Nullable Node now) {
        if (now == null) {
            return last == null ? next : null;
        }
        if (next == null) {
            return last == null ? now : null;
        }
        if (next instanceof MappingNode ours && now instanceof MappingNode theirs) {
            entries(path, last, ours, theirs);
            return theirs;
        }
        if (named(next) && named(now)) {
            items(path, last, (SequenceNode) next, (SequenceNode) now);
            return now;
        }
        Object wanted = toPlainValue(next);
        Object found = toPlainValue(now);
        Object known = last == null ? null : toPlainValue(last);
        if (wanted.equals(found) || wanted.equals(known)) {
            return now;
        }
        if (!found.equals(known)) {
            conflicts.add("%s: %s in the file, but currently %s".formatted(path, wanted, found));
        }
        return next;
    }

    private void entries(String path, @Nullable Node last, MappingNode next, MappingNode now) {
        List<NodeTuple> merged = new ArrayList<>();
        Set<String> keys = new LinkedHashSet<>();
        now.getValue().forEach(entry -> keys.add(YamlTree.key(entry)));
        next.getValue().forEach(entry -> keys.add(YamlTree.key(entry)));
        for (String key : keys) {
            Node value =
                    merge(
                            path.isEmpty() ? key : path + "." + key,
                            child(last, key),
                            child(next, key),
                            child(now, key));
            if (value != null) {
                NodeTuple entry = entry(now, key).or(() -> entry(next, key)).orElseThrow();
                merged.add(new NodeTuple(entry.getKeyNode(), value));
            }
        }
        now.setValue(merged);
    }

    private void items(String path, @Nullable Node last, SequenceNode next, SequenceNode now) {
        Set<String> names = new LinkedHashSet<>();
        now.getValue().forEach(item -> names.add(name(item)));
        next.getValue().forEach(item -> names.add(name(item)));
        List<Node> merged = new ArrayList<>();
        for (String name : names) {
            Node item =
                    merge(path + "." + name, item(last, name), item(next, name), item(now, name));
            if (item != null) {
                merged.add(item);
            }
        }
        now.getValue().clear();
        now.getValue().addAll(merged);
    }

    private static Optional<NodeTuple> entry(@Nullable Node mapping, String key) {
        return mapping instanceof MappingNode found ? YamlTree.entry(found, key) : Optional.empty();
    }

    private static @Nullable Node child(@Nullable Node mapping, String key) {
        return entry(mapping, key).map(NodeTuple::getValueNode).orElse(null);
    }

    private static @Nullable Node item(@Nullable Node sequence, String name) {
        return sequence != null && named(sequence)
                ? ((SequenceNode) sequence)
                        .getValue().stream()
                                .filter(item -> name(item).equals(name))
                                .findFirst()
                                .orElse(null)
                : null;
    }

    private static boolean named(Node node) {
        return node instanceof SequenceNode sequence
                && sequence.getValue().stream().allMatch(item -> child(item, "name") != null);
    }

    private static String name(Node item) {
        return text(entry(item, "name").orElseThrow().getValueNode());
    }

    private static String text(Node node) {
        return String.valueOf(toPlainValue(node));
    }

    /**
     * Returns the value of a YAML node as plain maps, lists and strings, so that formatting does
     * not affect comparisons.
     */
    private static Object toPlainValue(Node node) {
        return switch (node) {
            case MappingNode mapping ->
                    mapping.getValue().stream()
                            .collect(
                                    Collectors.toMap(
                                            entry -> YamlTree.key(entry),
                                            entry -> toPlainValue(entry.getValueNode())));
            case SequenceNode sequence ->
                    sequence.getValue().stream().map(ThreeWayMerge::toPlainValue).toList();
            case ScalarNode scalar -> scalar.getValue();
            default -> Map.of();
        };
    }
}

package io.pgbaton.cluster.spec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Replaces each {@code <<: *anchor} with the keys of the mappings that it refers to (YAML 1.1,
 * "Merge Key Language-Independent Type"). A mapping's own keys take precedence.
 */
final class MergeKeys {

    private static final int MAX_LENGTH = 2 * ClusterSpecReader.MAX_LENGTH;

    private final Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private boolean found;

    private MergeKeys() {}

    /**
     * Resolves all merge keys in a document, and returns whether there were any.
     *
     * @throws YAMLException if the document's aliases make it too large to read
     */
    static boolean resolve(Node root) {
        if (AliasExpansion.exceeds(root, MAX_LENGTH)) {
            throw new YAMLException("its aliases expand to over " + MAX_LENGTH + " characters");
        }
        MergeKeys keys = new MergeKeys();
        keys.visit(root);
        return keys.found;
    }

    /**
     * Returns the text with its merge keys resolved. This form is stored in etcd, because the code
     * that edits a stored file does not follow merge keys.
     */
    static String resolved(String yaml) {
        if (!yaml.contains("<<")) {
            return yaml;
        }
        Node root = YamlTree.read(yaml, false);
        return resolve(root) ? YamlTree.write(root) : yaml;
    }

    private void visit(Node node) {
        if (!seen.add(node)) {
            return;
        }
        if (node instanceof SequenceNode list) {
            list.getValue().forEach(this::visit);
        } else if (node instanceof MappingNode mapping) {
            mapping.getValue().forEach(entry -> visit(entry.getValueNode()));
            merge(mapping);
        }
    }

    private void merge(MappingNode mapping) {
        List<NodeTuple> own = new ArrayList<>();
        List<NodeTuple> others = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            if (!entry.getKeyNode().getTag().equals(Tag.MERGE)) {
                own.add(entry);
            } else if (entry.getValueNode() instanceof MappingNode one) {
                others.addAll(one.getValue());
            } else if (entry.getValueNode() instanceof SequenceNode several
                    && several.getValue().stream().allMatch(MappingNode.class::isInstance)) {
                several.getValue().forEach(one -> others.addAll(((MappingNode) one).getValue()));
            } else {
                own.add(entry);
            }
        }
        if (own.size() < mapping.getValue().size()) {
            found = true;
            Set<String> names = new HashSet<>();
            own.forEach(entry -> names.add(name(entry)));
            others.stream().filter(entry -> names.add(name(entry))).forEach(own::add);
            mapping.setValue(own);
        }
    }

    private static String name(NodeTuple entry) {
        return entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "";
    }
}

package io.pgbaton.cluster.spec;

import java.util.IdentityHashMap;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Measures a YAML document as if each alias were replaced by its anchor's value. The readers
 * validate a value once for each alias, so their running time depends on this size rather than on
 * the size of the file.
 */
final class AliasExpansion {

    private final IdentityHashMap<Node, Long> sizes = new IdentityHashMap<>();
    private final long limit;

    private AliasExpansion(long limit) {
        this.limit = limit;
    }

    /**
     * Returns whether the expanded document has more characters than the limit. A value that
     * contains itself is counted once.
     */
    static boolean exceeds(Node root, long limit) {
        return new AliasExpansion(limit).size(root) > limit;
    }

    private long size(Node node) {
        Long known = sizes.putIfAbsent(node, 1L);
        if (known != null) {
            return known;
        }
        long size = 1;
        if (node instanceof ScalarNode scalar) {
            size += scalar.getValue().length();
        } else if (node instanceof SequenceNode list) {
            size += list.getValue().stream().mapToLong(this::size).sum();
        } else if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                size += size(entry.getKeyNode()) + size(entry.getValueNode());
            }
        }
        size = Math.min(size, limit + 1);
        sizes.put(node, size);
        return size;
    }
}

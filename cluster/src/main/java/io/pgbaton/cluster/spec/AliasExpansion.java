package io.pgbaton.cluster.spec;

import java.util.IdentityHashMap;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Measures a document as if each alias were replaced by its anchor's value. The readers check a
 * value once for each alias, so this size, not the file's, decides how long they take.
 */
final class AliasExpansion {

    private final IdentityHashMap<Node, Long> sizes = new IdentityHashMap<>();
    private final long limit;

    private AliasExpansion(long limit) {
        this.limit = limit;
    }

    /** Whether it has more characters than the limit. A value inside itself counts once. */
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

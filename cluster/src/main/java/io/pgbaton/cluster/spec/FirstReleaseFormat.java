package io.pgbaton.cluster.spec;

import static io.pgbaton.cluster.spec.YamlTree.key;
import static io.pgbaton.cluster.spec.YamlTree.text;
import static io.pgbaton.cluster.spec.YamlTree.value;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * What of a cluster file the services of the first release can read. They refuse a file whole for
 * one key that they do not know, and would take part in no election then; so what came later is
 * left out of what they are given, and they look after the rest.
 */
public final class FirstReleaseFormat {

    /** Sections of {@code spec} that came later. */
    private static final Set<String> LATER = Set.of("backup", "reads", "allowedDifferences");

    private FirstReleaseFormat() {}

    /**
     * The text for them.
     *
     * @param yaml a cluster file that was read without error as this spec
     * @return the same text where they can read it whole; empty where they have to leave the
     *     cluster alone
     */
    public static Optional<String> of(String yaml, ClusterSpec spec) {
        if (spec.engine() != ClusterSpec.Engine.STREAMING
                || spec.sites() != null
                || spec.nodes().stream().anyMatch(node -> node.host().contains(":"))) {
            return Optional.empty();
        }
        MappingNode root = YamlTree.read(yaml, false);
        if (!reduce((MappingNode) value(root, "spec"), spec)) {
            return Optional.of(yaml);
        }
        return Optional.of(YamlTree.write(root));
    }

    /** Whether anything had to go. */
    private static boolean reduce(MappingNode section, ClusterSpec spec) {
        boolean less = section.getValue().removeIf(entry -> LATER.contains(key(entry)));
        MappingNode credentials = (MappingNode) value(section, "credentials");
        for (NodeTuple role : credentials.getValue()) {
            less |= withoutOptions(role.getValueNode());
        }
        if (spec.pools().isEmpty()) {
            return less;
        }
        Set<String> kept =
                spec.pools().stream()
                        .filter(FirstReleaseFormat::known)
                        .map(ClusterSpec.Pool::name)
                        .collect(Collectors.toSet());
        List<Node> pools = ((SequenceNode) value(section, "pools")).getValue();
        less |= pools.removeIf(pool -> !kept.contains(text(value(pool, "name"))));
        for (Node pool : pools) {
            less |= withoutOptions(value(pool, "credentials"));
        }
        return less;
    }

    private static boolean known(ClusterSpec.Pool pool) {
        return pool.type() == ClusterSpec.PoolType.PGBOUNCER
                && pool.via() == null
                && !pool.host().contains(":");
    }

    private static boolean withoutOptions(Node role) {
        return ((MappingNode) role).getValue().removeIf(entry -> key(entry).equals("options"));
    }
}

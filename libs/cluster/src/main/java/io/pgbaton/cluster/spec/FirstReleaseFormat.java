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
 * Reduces a cluster file to the parts that services of pgbaton's first release can read. Those
 * services reject the whole file if it has a single unknown key, and then do not take part in
 * leader elections. They are therefore given a file without the later additions, and manage what
 * remains.
 */
public final class FirstReleaseFormat {

    /** The sections of {@code spec} that were added after the first release. */
    private static final Set<String> LATER =
            Set.of("backup", "reads", "allowedDifferences", "parameters");

    private FirstReleaseFormat() {}

    /**
     * Returns the cluster file to store for services of the first release.
     *
     * @param yaml a valid cluster file, from which {@code spec} was parsed
     * @return the reduced text, or the same text if those services can read all of it; empty if
     *     they must not manage the cluster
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

    /**
     * Removes everything that the first release does not know, and returns whether anything was
     * removed.
     */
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

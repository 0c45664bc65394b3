package io.pgbaton.cluster.spec;

import static io.pgbaton.cluster.spec.YamlTree.key;
import static io.pgbaton.cluster.spec.YamlTree.text;
import static io.pgbaton.cluster.spec.YamlTree.value;

import java.util.List;
import java.util.Map;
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

    private static final Set<String> ROLE = Set.of("user", "passwordFile");
    private static final Set<String> COMMAND = Set.of("command", "timeout");

    /** The keys of each section in the first release. This table never changes. */
    private static final Map<String, Set<String>> KEYS =
            Map.ofEntries(
                    Map.entry(
                            "spec",
                            Set.of(
                                    "engine",
                                    "nodes",
                                    "credentials",
                                    "durability",
                                    "failover",
                                    "fence",
                                    "restart",
                                    "rejoin",
                                    "pools")),
                    Map.entry(
                            "spec.nodes",
                            Set.of("name", "host", "port", "region", "priority", "promotable")),
                    Map.entry("spec.credentials", Set.of("control", "monitor", "replication")),
                    Map.entry("spec.credentials.control", ROLE),
                    Map.entry("spec.credentials.monitor", ROLE),
                    Map.entry("spec.credentials.replication", Set.of("user", "passFile")),
                    Map.entry(
                            "spec.durability",
                            Set.of("synchronousStandbys", "shrinkAfter", "whenShort")),
                    Map.entry(
                            "spec.failover",
                            Set.of(
                                    "mode",
                                    "region",
                                    "vantages",
                                    "refusedGap",
                                    "silence",
                                    "restartGrace",
                                    "blockAfter",
                                    "onDiskFull",
                                    "onReadOnly",
                                    "maxLagBytes")),
                    Map.entry("spec.fence", COMMAND),
                    Map.entry("spec.restart", COMMAND),
                    Map.entry("spec.rejoin", Set.of("reclone")),
                    Map.entry(
                            "spec.pools",
                            Set.of(
                                    "name",
                                    "type",
                                    "admin",
                                    "databases",
                                    "route",
                                    "fragment",
                                    "credentials")),
                    Map.entry("spec.pools.credentials", ROLE));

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
        boolean less = withoutLaterKeys("spec", section);
        if (spec.pools().isEmpty()) {
            return less;
        }
        Set<String> kept =
                spec.pools().stream()
                        .filter(FirstReleaseFormat::known)
                        .map(ClusterSpec.Pool::name)
                        .collect(Collectors.toSet());
        List<Node> pools = ((SequenceNode) value(section, "pools")).getValue();
        return pools.removeIf(pool -> !kept.contains(text(value(pool, "name")))) || less;
    }

    private static boolean known(ClusterSpec.Pool pool) {
        return pool.type() == ClusterSpec.PoolType.PGBOUNCER
                && pool.via() == null
                && !pool.host().contains(":");
    }

    private static boolean withoutLaterKeys(String path, Node node) {
        Set<String> known = KEYS.get(path);
        boolean less = false;
        if (node instanceof SequenceNode list) {
            for (Node item : list.getValue()) {
                less |= withoutLaterKeys(path, item);
            }
        } else if (known != null && node instanceof MappingNode section) {
            less =
                    section.getValue()
                            .removeIf(entry -> !isMerge(entry) && !known.contains(key(entry)));
            for (NodeTuple entry : section.getValue()) {
                less |=
                        withoutLaterKeys(
                                isMerge(entry) ? path : path + "." + key(entry),
                                entry.getValueNode());
            }
        }
        return less;
    }

    private static boolean isMerge(NodeTuple entry) {
        return key(entry).equals("<<");
    }
}

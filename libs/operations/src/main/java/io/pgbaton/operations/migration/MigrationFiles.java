package io.pgbaton.operations.migration;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.YamlTree;
import io.pgbaton.cluster.store.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Derives the cluster file for the other engine when the operator provides none. Performs no I/O.
 */
public final class MigrationFiles {

    /** The sections of {@code spec} that both engines have. */
    private static final List<String> SHARED =
            List.of("failover", "pools", "reads", "allowedDifferences");

    private static final String DEFAULTS =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: %s }
            spec:
              engine: streaming
              nodes:
            %s
              credentials:
                control: { user: pgbaton, passwordFile: %s }
                replication: { user: pgbaton_repl, passFile: /var/lib/postgresql/.pgpass }
            """;

    private MigrationFiles() {}

    /**
     * Returns a streaming cluster file with Patroni's members, and the default names of the roles
     * and their password files.
     */
    public static String forFirstMigration(String currentFile, ClusterSpec current) {
        String nodes =
                current.nodes().stream()
                        .map(node ->
                                "    - { name: %s, host: %s, port: %d, promotable: %b }"
                                        .formatted(
                                                Json.write(node.name()),
                                                Json.write(node.host()),
                                                node.port(),
                                                node.promotable()))
                        .collect(Collectors.joining("\n"));
        Path password = current.credentials().monitor().passwordFile().resolveSibling("control");
        MappingNode root =
                YamlTree.read(
                        DEFAULTS.formatted(
                                Json.write(current.name()), nodes, Json.write(password.toString())),
                        false);
        for (String role : List.of("control", "replication")) {
            // Parsed for each role, because a shared node would be written as an alias.
            copy(
                    "options",
                    section(YamlTree.read(currentFile, false), "spec", "credentials", "monitor"),
                    section(root, "spec", "credentials", role));
        }
        return withSharedSections(YamlTree.write(root), currentFile);
    }

    /**
     * Returns the other engine's earlier file, with the current values of everything that both
     * engines use.
     */
    public static String withSharedSections(String earlierFile, String currentFile) {
        MappingNode result = YamlTree.read(earlierFile, false);
        MappingNode current = YamlTree.read(currentFile, false);
        SHARED.forEach(key -> copy(key, section(current, "spec"), section(result, "spec")));
        copy(
                "monitor",
                section(current, "spec", "credentials"),
                section(result, "spec", "credentials"));
        return YamlTree.write(result);
    }

    private static MappingNode section(Node root, String... path) {
        Node node = root;
        for (String key : path) {
            node = YamlTree.entry(node, key).orElseThrow().getValueNode();
        }
        return (MappingNode) node;
    }

    private static void copy(String key, MappingNode from, MappingNode to) {
        to.getValue().removeIf(entry -> YamlTree.key(entry).equals(key));
        YamlTree.entry(from, key).ifPresent(to.getValue()::add);
    }
}

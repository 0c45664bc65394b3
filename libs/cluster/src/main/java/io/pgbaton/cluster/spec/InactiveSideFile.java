package io.pgbaton.cluster.spec;

import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;

/**
 * Keeps the cluster file of a major upgrade's inactive side in sync with the active side's file. An
 * upgrade can last for days, during which operators continue to change the active file.
 */
public final class InactiveSideFile {

    /** The sections that are specific to each side, and are not synchronized. */
    private static final Set<String> SIDE_SECTIONS = Set.of("nodes", "restart", "backup");

    private InactiveSideFile() {}

    /**
     * Returns the inactive side's file with all shared sections taken from the active side's file.
     * If these do not differ, the file is returned unchanged, including its comments.
     *
     * @param file the inactive side's cluster file
     * @param current the active side's cluster file
     */
    public static String withSharedSections(String file, String current) {
        MappingNode next = root(current);
        MappingNode sections = spec(next);
        sections.getValue().removeIf(entry -> SIDE_SECTIONS.contains(YamlTree.key(entry)));
        spec(root(file)).getValue().stream()
                .filter(entry -> SIDE_SECTIONS.contains(YamlTree.key(entry)))
                .forEach(sections.getValue()::add);
        String renewed = YamlTree.write(next);
        return ClusterSpecReader.readStored(renewed).equals(ClusterSpecReader.readStored(file))
                ? file
                : renewed;
    }

    private static MappingNode root(String yaml) {
        MappingNode root = YamlTree.read(yaml, false);
        MergeKeys.resolve(root);
        return root;
    }

    private static MappingNode spec(MappingNode root) {
        return (MappingNode) YamlTree.value(root, "spec");
    }
}

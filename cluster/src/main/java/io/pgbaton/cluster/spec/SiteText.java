package io.pgbaton.cluster.spec;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * The file of a cluster with two sites as it is stored at one of them. It says which, and names an
 * engine that versions without sites do not know: they leave the cluster alone, and do not take far
 * nodes for voters.
 */
public final class SiteText {
    /** The streaming engine, as it is called there. */
    static final String ENGINE = "streaming-sites";

    /** The key of {@code spec.sites} that names the site. */
    static final String HERE = "here";

    private SiteText() {}

    /**
     * @param yaml a cluster file that was read without error, and has sites
     */
    public static String at(String yaml, String site) {
        MappingNode root = YamlTree.read(yaml, false);
        MergeKeys.resolve(root);
        MappingNode spec = (MappingNode) YamlTree.value(root, "spec");
        put(spec, "engine", ENGINE);
        put((MappingNode) YamlTree.value(spec, "sites"), HERE, site);
        return YamlTree.write(root);
    }

    private static void put(MappingNode mapping, String key, String value) {
        mapping.getValue().removeIf(entry -> YamlTree.key(entry).equals(key));
        mapping.getValue()
                .addFirst(
                        new NodeTuple(
                                YamlTree.scalar(Tag.STR, key), YamlTree.scalar(Tag.STR, value)));
    }
}

package io.pgbaton.cluster.spec;

import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Produces the form in which one site stores the file of a two-site cluster. It names the local
 * site, and has its own engine name, which is part of the stored format.
 */
public final class SiteText {
    /** The name of the streaming engine in the stored file of a two-site cluster. */
    static final String ENGINE = "streaming-sites";

    /** The key of {@code spec.sites} that names the local site. */
    static final String HERE = "here";

    private SiteText() {}

    /**
     * Returns the text to store at the given site.
     *
     * @param yaml a valid cluster file that declares sites
     */
    public static String forSite(String yaml, String site) {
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

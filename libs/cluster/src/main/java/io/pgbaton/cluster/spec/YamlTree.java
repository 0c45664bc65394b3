package io.pgbaton.cluster.spec;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.Optional;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Helpers for editing a YAML file as a tree, so that some values can be changed while all others
 * stay as the user wrote them.
 */
public final class YamlTree {

    private static final int WIDTH = 120;

    private YamlTree() {}

    /**
     * Parses a text that is known to be a YAML mapping.
     *
     * @param comments whether to preserve comments
     */
    public static MappingNode read(String yaml, boolean comments) {
        LoaderOptions options = new LoaderOptions();
        options.setProcessComments(comments);
        return (MappingNode) new Yaml(options).compose(new StringReader(yaml));
    }

    /** Serializes a tree, including any comments that it has. */
    public static String write(Node root) {
        DumperOptions options = new DumperOptions();
        options.setProcessComments(true);
        options.setWidth(WIDTH);
        StringWriter text = new StringWriter();
        new Yaml(options).serialize(root, text);
        return text.toString();
    }

    /** Returns the entry of a mapping that has the given key, if there is one. */
    public static Optional<NodeTuple> entry(Node mapping, String key) {
        return ((MappingNode) mapping)
                .getValue().stream().filter(entry -> key(entry).equals(key)).findFirst();
    }

    static Optional<Node> find(Node mapping, String key) {
        return entry(mapping, key).map(NodeTuple::getValueNode);
    }

    /** Returns the value of a key that the mapping is known to have. */
    static Node value(Node mapping, String key) {
        return find(mapping, key).orElseThrow();
    }

    public static String key(NodeTuple entry) {
        return text(entry.getKeyNode());
    }

    static String text(Node scalar) {
        return ((ScalarNode) scalar).getValue();
    }

    static ScalarNode scalar(Tag tag, String value) {
        return new ScalarNode(tag, value, null, null, DumperOptions.ScalarStyle.PLAIN);
    }
}

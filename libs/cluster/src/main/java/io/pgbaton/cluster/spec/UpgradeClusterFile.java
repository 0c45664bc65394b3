package io.pgbaton.cluster.spec;

import static io.pgbaton.cluster.spec.YamlTree.find;
import static io.pgbaton.cluster.spec.YamlTree.key;
import static io.pgbaton.cluster.spec.YamlTree.scalar;
import static io.pgbaton.cluster.spec.YamlTree.text;
import static io.pgbaton.cluster.spec.YamlTree.value;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Derives the cluster file for the new servers of a major upgrade, which run alongside the current
 * ones on the same hosts. They get different node names, the adjacent port, a restart command for
 * their version, and their own backup location.
 *
 * @param from the major version of the current servers
 * @param to the major version of the new servers
 */
public record UpgradeClusterFile(int from, int to) {

    private static final String DEFAULT_PORT = "5432";

    /** Splits a path into its directory, base name and extension. */
    private static final Pattern FILE = Pattern.compile("(.*/)(.+?)((?:\\.[a-z]+)?)");

    /** Returns the cluster file for the new servers. Comments are not preserved. */
    public String file(String yaml) {
        MappingNode root = YamlTree.read(yaml, false);
        MergeKeys.resolve(root);
        Node spec = value(root, "spec");
        String cluster = text(value(value(root, "metadata"), "name"));
        for (Node node : ((SequenceNode) value(spec, "nodes")).getValue()) {
            MappingNode section = (MappingNode) node;
            change(section, "name", this::name);
            if (!change(section, "port", UpgradeClusterFile::adjacentPort)) {
                add(section, "port", Tag.INT, adjacentPort(DEFAULT_PORT));
            }
        }
        find(spec, "restart")
                .ifPresent(restart -> replaceVersion((SequenceNode) value(restart, "command")));
        find(spec, "backup").ifPresent(backup -> setBackupLocation((MappingNode) backup, cluster));
        return YamlTree.write(root);
    }

    /**
     * Gives the new servers their own backup location. Backups of two database systems must not be
     * mixed: pgBackRest rejects that, and WAL-G would not detect it.
     */
    private void setBackupLocation(MappingNode backup, String cluster) {
        switch (text(value(backup, "engine"))) {
            case "pgbackrest" -> {
                if (!change(backup, "stanza", this::name)) {
                    add(backup, "stanza", Tag.STR, name(cluster));
                }
            }
            case "wal-g" -> change(backup, "repository", this::path);
            default -> {}
        }
    }

    /**
     * Returns the path of a file in the same directory, renamed in the same way as a node:
     * orders.json becomes orders-18.json.
     */
    private String path(String file) {
        Matcher parts = FILE.matcher(file);
        return parts.matches() ? parts.group(1) + name(parts.group(2)) + parts.group(3) : file;
    }

    /** Returns a node's name on the new version, for example pg1-18 for pg1 or pg1-17. */
    public String name(String node) {
        String old = "-" + from;
        return (node.endsWith(old) ? node.substring(0, node.length() - old.length()) : node)
                + "-"
                + to;
    }

    /**
     * Returns the adjacent port: the next one for an even port, the previous one for an odd port.
     */
    private static String adjacentPort(String port) {
        return Integer.toString(Integer.parseInt(port) ^ 1);
    }

    private void replaceVersion(SequenceNode command) {
        // Do not match the version number inside an address such as 10.0.0.17.
        Pattern version = Pattern.compile("(?<![\\d.:])" + from + "(?![\\d:]|\\.\\d)");
        List<Node> words = new ArrayList<>();
        for (Node word : command.getValue()) {
            words.add(
                    scalar(Tag.STR, version.matcher(text(word)).replaceAll(Integer.toString(to))));
        }
        command.getValue().clear();
        command.getValue().addAll(words);
    }

    /** Transforms the value of a key, and returns whether the key was present. */
    private static boolean change(MappingNode mapping, String key, UnaryOperator<String> change) {
        List<NodeTuple> entries = mapping.getValue();
        for (int i = 0; i < entries.size(); i++) {
            NodeTuple entry = entries.get(i);
            if (key(entry).equals(key)) {
                ScalarNode value = (ScalarNode) entry.getValueNode();
                entries.set(
                        i,
                        new NodeTuple(
                                entry.getKeyNode(),
                                scalar(value.getTag(), change.apply(value.getValue()))));
                return true;
            }
        }
        return false;
    }

    private static void add(MappingNode mapping, String key, Tag tag, String value) {
        mapping.getValue().add(new NodeTuple(scalar(Tag.STR, key), scalar(tag, value)));
    }
}

package io.pgbaton.cluster.spec;

import java.util.Arrays;
import java.util.List;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** The {@code kind} of a document that {@code pgbaton apply} accepts. */
public enum DocumentKind {
    CLUSTER("Cluster"),
    RECEIVER("Receiver");

    private final String written;

    DocumentKind(String written) {
        this.written = written;
    }

    /**
     * Returns the kind of a document. If it cannot be determined, returns {@link #CLUSTER}, so that
     * the cluster file reader reports the problem.
     */
    public static DocumentKind of(String yaml) {
        Node root = ClusterSpecReader.compose(Typography.plain(yaml), new Problems("", false));
        if (root instanceof MappingNode document) {
            for (var entry : document.getValue()) {
                if (entry.getKeyNode() instanceof ScalarNode key
                        && key.getValue().equals("kind")
                        && entry.getValueNode() instanceof ScalarNode value
                        && value.getValue().strip().equalsIgnoreCase(RECEIVER.written)) {
                    return RECEIVER;
                }
            }
        }
        return CLUSTER;
    }

    /** Returns a reader that accepts only this kind. Its error message lists all kinds. */
    ScalarReader<String> reader() {
        return scalar -> {
            String value = scalar.getValue();
            if (value.equals(written)) {
                return value;
            }
            List<String> known = Arrays.stream(values()).map(kind -> kind.written).toList();
            String suggestion =
                    NearestName.to(value, known).map(n -> "; did you mean " + n + "?").orElse("");
            throw new ScalarReader.Refused(
                    "\""
                            + ScalarReader.abbreviate(value)
                            + "\" is not known to this version of pgbaton; use "
                            + String.join(" or ", known)
                            + suggestion,
                    value.strip().equalsIgnoreCase(written) ? written : null);
        };
    }
}

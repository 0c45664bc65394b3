package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The PostgreSQL nodes of one major version. A cluster has two sides during a major upgrade.
 *
 * @param original whether the cluster was created with these nodes, whose names then have no
 *     version
 */
public record Side(Names names, int version, boolean original) {

    public static final List<Integer> VERSIONS = List.of(15, 16, 17, 18, 19);

    /** The version of the objects that do not state one, because it was once the only one. */
    public static final int UNSTATED = 17;

    private static final String LABEL = "pgbaton.io/side";

    /** Returns the side that an upgrade to this version creates. */
    public static Side upgraded(Names names, int version) {
        return new Side(names, version, false);
    }

    /** Returns every side that a cluster can have. */
    public static List<Side> all(Names names, int originalVersion) {
        return Stream.concat(
                        Stream.of(new Side(names, originalVersion, true)),
                        VERSIONS.stream().skip(1).map(version -> upgraded(names, version)))
                .toList();
    }

    /** Returns the side with this node, or empty if the name is not that of a node. */
    public static Optional<Side> ofNode(Names names, String node, int originalVersion) {
        return all(names, originalVersion).stream().filter(side -> side.has(node)).findAny();
    }

    /** Returns the name of the StatefulSet. */
    public String name() {
        return original ? names.name() : names.object("pg" + version);
    }

    /** Returns the name of a node, which is also that of its pod and its Service. */
    public String node(int number) {
        return name() + "-" + number;
    }

    public List<String> nodes(int count) {
        return IntStream.range(0, count).mapToObj(this::node).toList();
    }

    public boolean has(String node) {
        return node.matches(name() + "-\\d");
    }

    /**
     * Returns the pods' selector. That of the original side cannot change, and matches both sides.
     */
    Map<String, String> selector() {
        Map<String, String> labels = names.selector(Names.POSTGRES);
        if (!original) {
            labels.put(LABEL, "pg" + version);
        }
        return labels;
    }

    /** Returns a selector that matches the pods of this side only. */
    LabelSelector ownPods() {
        LabelSelectorBuilder own = new LabelSelectorBuilder().withMatchLabels(selector());
        if (original) {
            own.addNewMatchExpression()
                    .withKey(LABEL)
                    .withOperator("DoesNotExist")
                    .endMatchExpression();
        }
        return own.build();
    }
}

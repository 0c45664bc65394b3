package io.pgbaton.backup;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the standbys from which a backup may be taken: those that the cluster can lose without
 * blocking synchronous commits.
 */
final class SpareStandbys {

    /**
     * The maximum replay lag in bytes. A backup starts only after the standby has replayed all
     * earlier WAL.
     */
    static final long MAX_BEHIND = 256L << 20;

    private SpareStandbys() {}

    /**
     * Returns the names of the suitable standbys, least important first. Non-voters and standbys
     * that cannot be promoted come first, then those with the lowest promotion priority.
     *
     * @param behind the replay lag in bytes of each standby that streams from the sealed primary
     */
    static List<String> of(ClusterSpec spec, Topology topology, Map<String, Long> behind) {
        return spec.nodes().stream()
                .filter(node -> behind.getOrDefault(node.name(), Long.MAX_VALUE) <= MAX_BEHIND)
                .filter(node -> isDispensable(node.name(), topology, behind.keySet()))
                .sorted(
                        Comparator.comparing((ClusterSpec.Node node) -> needed(node, topology))
                                .thenComparing(ClusterSpec.Node::priority)
                                .thenComparing(node -> behind.get(node.name())))
                .map(ClusterSpec.Node::name)
                .toList();
    }

    private static boolean needed(ClusterSpec.Node node, Topology topology) {
        return node.promotable() && topology.voters().contains(node.name());
    }

    /** Returns whether the other streaming standbys satisfy every quorum rule without this node. */
    private static boolean isDispensable(String node, Topology topology, Set<String> streaming) {
        Set<String> others = new TreeSet<>(streaming);
        others.remove(node);
        return topology.rules().stream().allMatch(rule -> rule.acknowledgedBy(others));
    }
}

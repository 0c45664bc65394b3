package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares each promotable standby with the primary in the properties that clients and durability
 * depend on. The only I/O is that of the {@link DatabaseUsage.Source}.
 */
public record StandbyComparison(
        ManagedBy managedBy,
        ClusterSpec spec,
        AllowedDifferences allowed,
        DatabaseUsage.Source usage) {

    /**
     * Returns the differences between the primary and its promotable standbys.
     *
     * @param nodes the profiles of the nodes that responded; nothing is compared unless exactly one
     *     is a primary
     */
    public Readiness of(Map<String, NodeProfile> nodes) {
        return of(nodes, Set.of());
    }

    /**
     * Returns the differences, with the roles reversed if the primary was promoted although it was
     * not ready.
     *
     * @param notReady the nodes that were found not ready as standbys
     */
    public Readiness of(Map<String, NodeProfile> nodes, Set<String> notReady) {
        List<Map.Entry<String, NodeProfile>> primaries =
                nodes.entrySet().stream().filter(node -> !node.getValue().inRecovery()).toList();
        if (primaries.size() != 1) {
            return Readiness.NO_PROBLEMS;
        }
        Map.Entry<String, NodeProfile> primary = primaries.getFirst();
        UsageSurvey survey =
                new UsageSurvey(
                        usage, primary.getKey(), primary.getValue().authentication().databases());
        Set<InetAddress> addresses = new HashSet<>();
        nodes.values().forEach(node -> addresses.addAll(node.addresses()));
        Readiness found =
                CollationDifferences.checkRecordedVersions(
                        primary.getKey(), primary.getValue(), allowed);
        for (Map.Entry<String, NodeProfile> node : new TreeMap<>(nodes).entrySet()) {
            if (node.getValue().inRecovery()
                    && !spec.isRemote(node.getKey())
                    && spec.node(node.getKey()).filter(ClusterSpec.Node::promotable).isPresent()) {
                if (notReady.contains(primary.getKey()) && !notReady.contains(node.getKey())) {
                    Set<String> outages = compare(node, primary, survey, addresses).outages();
                    if (!outages.isEmpty()) {
                        found = found.and(promotedAnyway(primary.getKey(), node.getKey(), outages));
                        continue;
                    }
                }
                NodePair pair = compare(primary, node, survey, addresses);
                if (managedBy == ManagedBy.PGBATON) {
                    // Other failover managers have their own ways to preserve slots.
                    SlotDifferences.compare(pair);
                }
                found = found.and(pair.result());
            }
        }
        return found;
    }

    private NodePair compare(
            Map.Entry<String, NodeProfile> reference,
            Map.Entry<String, NodeProfile> other,
            UsageSurvey survey,
            Set<InetAddress> addresses) {
        NodePair pair = new NodePair(reference, other, allowed);
        HbaDifferences.compare(pair, spec.credentials().replication().user(), addresses);
        SettingDifferences.compare(pair, spec);
        ExtensionDifferences.compare(pair, survey);
        CollationDifferences.compare(pair, survey);
        return pair;
    }

    private static Readiness promotedAnyway(String primary, String ready, Set<String> outages) {
        return new Readiness(
                List.of(
                        ReadinessFinding.unfit(
                                primary,
                                "was promoted although it was not ready, and still differs from %s in %s, so clients may fail or get wrong results; run: pgbaton switchover --to %1$s"
                                        .formatted(ready, NodePair.abbreviateList(outages)))));
    }
}

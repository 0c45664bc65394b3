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
                NodePair pair = new NodePair(primary, node, allowed);
                HbaDifferences.compare(pair, spec.credentials().replication().user(), addresses);
                SettingDifferences.compare(pair, spec);
                ExtensionDifferences.compare(pair, survey);
                CollationDifferences.compare(pair, survey);
                if (managedBy == ManagedBy.PGBATON) {
                    // Other failover managers have their own ways to preserve slots.
                    SlotDifferences.compare(pair);
                }
                found = found.and(pair.result());
            }
        }
        return found;
    }
}

package io.pgbaton.operator.cluster;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses the edits that a cluster file allows, but that the operator could not complete. Each
 * method throws {@link NotAccepted}.
 */
final class UnsafeEdits {

    private UnsafeEdits() {}

    /** A stopped cluster cannot switch over, so it must start with the nodes that it relies on. */
    static void requireNodesOf(Topology last, ClusterSpec next) {
        List<String> missing =
                Stream.concat(
                                Stream.of(last.primary()),
                                last.rules().stream().flatMap(rule -> rule.voters().stream()))
                        .distinct()
                        .filter(node -> next.node(node).isEmpty())
                        .toList();
        if (!missing.isEmpty()) {
            throw new NotAccepted(
                    "TooFewNodes",
                    "the deleted cluster with this name also had the nodes %s; raise spec.nodes to include them, and lower it once the cluster runs"
                            .formatted(String.join(", ", missing)));
        }
    }

    /**
     * The primary does not retain WAL for a removed node, so that node's data could never catch up.
     */
    static void requireNewVolumes(ClusterSpec before, ClusterSpec next, Volumes volumes) {
        for (ClusterSpec.Node node : next.nodes()) {
            if (before.node(node.name()).isEmpty() && volumes.has(node.name())) {
                throw new NotAccepted(
                        "OutdatedVolume",
                        "%1$s was removed earlier, and its volume is outdated; run: kubectl delete pvc data-%1$s"
                                .formatted(node.name()));
            }
        }
    }

    /**
     * A lower limit needs a restart of the primary before its standbys. A higher value that the
     * primary has not started with may still be withdrawn.
     */
    static void requireNoLowerLimit(
            ClusterSpec before, ClusterSpec next, ParameterReport.Node primary) {
        for (String limit : Parameters.LIMITS) {
            String old = before.parameters().get(limit);
            boolean active =
                    !primary.pendingRestart().contains(limit)
                            && !primary.drift().containsKey(limit);
            if (old != null
                    && active
                    && Integer.parseInt(next.parameters().getOrDefault(limit, "-1"))
                            < Integer.parseInt(old)) {
                throw new NotAccepted(
                        "LimitLowered",
                        "spec.parameters.%s cannot be lowered or removed; set it to %s or more"
                                .formatted(limit, old));
            }
        }
    }
}

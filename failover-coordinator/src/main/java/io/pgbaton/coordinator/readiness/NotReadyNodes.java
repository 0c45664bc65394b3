package io.pgbaton.coordinator.readiness;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.operations.readiness.Readiness;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which nodes the topology lists as not ready (docs/design/decisions/0172). The list is
 * stored, because a standby cannot be compared with a primary that has failed, and the decider may
 * fail with it.
 */
final class NotReadyNodes {

    private final Set<String> declared;
    private volatile Set<String> recorded = Set.of();

    /** Whether each node is ready, as far as the last check has shown it. */
    private volatile Map<String, Boolean> ready = Map.of();

    NotReadyNodes(Set<String> declared) {
        this.declared = declared;
    }

    /** Returns the nodes that the topology listed most recently. */
    Set<String> recorded() {
        return recorded;
    }

    /**
     * Notes the result of a check. A primary is listed only if it was promoted while it was listed.
     * It then stays listed until it has been compared with all other nodes.
     *
     * @param listed the nodes that were listed when the check began
     */
    void update(Readiness found, Set<String> answering, String primary, Set<String> listed) {
        if (!answering.contains(primary)) {
            return;
        }
        Map<String, Boolean> now = new HashMap<>();
        answering.forEach(node -> now.put(node, found.promotionBlockers(node).isEmpty()));
        boolean comparedWithAll = answering.containsAll(declared) && listed.equals(Set.of(primary));
        if (!comparedWithAll) {
            now.remove(primary);
        }
        ready = now;
    }

    /**
     * Returns the topology with the result of the last check. A node that was not checked keeps its
     * state.
     */
    Topology applyTo(Topology topology) {
        Map<String, Boolean> known = ready;
        Set<String> nodes = new TreeSet<>(declared);
        nodes.removeIf(node -> known.getOrDefault(node, !topology.nodesNotReady().contains(node)));
        recorded = Set.copyOf(nodes);
        return topology.withNotReady(nodes);
    }
}

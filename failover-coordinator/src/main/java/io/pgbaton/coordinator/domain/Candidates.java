package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.LastAnswer;
import io.pgbaton.events.NodeState;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Predicts which node could be promoted, from the monitors' observations and before any standby is
 * revoked. {@link CandidateChoice} makes the actual choice from the final WAL positions. Has no
 * side effects.
 *
 * @param responding the standbys whose WAL positions are compared
 * @param known returns a node's eligibility apart from its WAL position
 */
record Candidates(
        ClusterSpec spec,
        Topology topology,
        SortedMap<String, NodeState> responding,
        Function<String, Eligibility> known) {

    Candidates {
        responding = new TreeMap<>(responding);
    }

    /** Returns why a node cannot be promoted, or empty if it can. */
    Optional<String> objection(String node) {
        Eligibility eligibility = known.apply(node);
        if (responding.containsKey(node)) {
            SortedMap<String, WalPosition> logs = new TreeMap<>();
            responding.forEach((name, state) -> logs.put(name, Eligibility.position(state)));
            eligibility.requireFurthest(logs);
        }
        return eligibility.objection();
    }

    /**
     * Returns the node that would be chosen.
     *
     * @param wanted the only node to consider, or null to consider all
     * @return the node, or null if none can be promoted
     */
    @Nullable String best(@Nullable String wanted) {
        return responding.keySet().stream()
                .filter(node -> wanted == null || node.equals(wanted))
                .filter(node -> objection(node).isEmpty())
                .min(
                        Comparator.comparing(
                                        (String node) -> topology.nodesNotReady().contains(node))
                                .thenComparing(
                                        CandidateChoice.preference(spec, topology.primary())))
                .orElse(null);
    }

    /** Returns the end of a node's WAL as text for operators. */
    String walEndText(String node) {
        return Optional.ofNullable(responding.get(node))
                .flatMap(LastAnswer::endOf)
                .map(Lsn::toString)
                .orElse("an unknown position");
    }
}

package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether a node that may have acknowledged commits could still do so. Used before a
 * promotion that waives missing voters: the node could keep committing with those voters, and there
 * would be two primaries. Has no side effects.
 */
public record SignsOfLife(ClusterSpec spec, Topology topology, Evidence evidence) {

    /** Returns the evidence that a node is still alive, or empty if there is none. */
    public Optional<String> of(String node) {
        for (Map.Entry<String, AgedObservation> observation : evidence.of(node).entrySet()) {
            if (observation.getValue().fresh() && !observation.getValue().missed()) {
                return Optional.of(node + " still responds to vantage " + observation.getKey());
            }
        }
        boolean responded =
                node.equals(topology.primary())
                        && VoterEvidence.of(spec, topology, evidence, Set.of()).anyVouching();
        return responded ? Optional.of("a voter still streams from " + node) : Optional.empty();
    }

    /**
     * Returns whether a majority of vantages had their connections refused twice, {@code
     * refusedGap} apart, so that no postmaster is listening on the node. A lack of response proves
     * nothing.
     */
    public boolean provenDown(String node) {
        long refused =
                evidence.of(node).entrySet().stream()
                        .filter(e -> spec.failover().vantages().contains(e.getKey()))
                        .filter(e -> e.getValue().fresh() && refusedTwice(e.getValue().seen()))
                        .count();
        return refused >= spec.failover().majority();
    }

    private boolean refusedTwice(NodeObserved seen) {
        return seen.outcome() == ProbeOutcome.REFUSED
                && seen.outcomeCount() >= 2
                && seen.outcomeAgeMillis() >= spec.failover().refusedGap().toMillis();
    }
}

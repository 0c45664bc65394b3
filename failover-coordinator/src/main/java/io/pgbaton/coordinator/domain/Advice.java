package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeState;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Describes what an automatic failover would do about a failed primary if {@code failover.mode}
 * allowed it. Has no side effects.
 *
 * @param text one clause for operators
 * @param nodes for each node, what would happen to it or why it cannot be promoted
 */
public record Advice(String text, Map<String, String> nodes) {

    public Advice {
        nodes = Map.copyOf(nodes);
    }

    /** Returns what an automatic failover would do now, given the evidence. */
    public static Advice of(
            ClusterSpec spec, Topology topology, Collection<QuorumRule> rules, Evidence evidence) {
        String primary = topology.primary();
        Optional<CandidateChoice.Outcome.Refused> veto =
                DryCheck.checkAutomatic(spec, rules, evidence, primary, primary)
                        .or(() -> AsyncDataLossEstimate.vetoAfterEdit(topology));
        if (veto.isPresent()) {
            return new Advice(
                    "a failover would be refused as "
                            + veto.get().veto().label()
                            + ": "
                            + veto.get().veto().text(),
                    veto.get().nodes());
        }
        SortedMap<String, NodeState> voters = new TreeMap<>();
        for (QuorumRule rule : rules) {
            for (String voter : rule.voters()) {
                evidence.state(voter)
                        .filter(NodeState::inRecovery)
                        .ifPresent(state -> voters.put(voter, state));
            }
        }
        Candidates candidates =
                new Candidates(
                        spec,
                        topology,
                        voters,
                        node ->
                                Eligibility.fromClusterFile(
                                        spec, primary, Mandate.AUTOMATIC, node));
        @Nullable String to = candidates.best(null);
        Map<String, String> nodes = new TreeMap<>();
        for (String voter : voters.keySet()) {
            nodes.put(
                    voter,
                    voter.equals(to)
                            ? "would be promoted: its WAL ends at " + candidates.walEndText(voter)
                            : candidates.objection(voter).orElse("would follow the new primary"));
        }
        return new Advice(
                to == null
                        ? "a failover would find no standby to promote"
                        : "pgbaton would fail over from " + primary + " to " + to,
                nodes);
    }
}

package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Step 0 of a recovery: checks, without side effects, whether the recovery could complete. If it
 * could not, the primary, which may still be alive, is left undisturbed.
 */
public final class DryCheck {

    private DryCheck() {}

    /**
     * Returns the veto with the reason for each node, or empty if a recovery could complete.
     *
     * @param without the node that is being replaced, which can be neither candidate nor voter
     */
    public static Optional<CandidateChoice.Outcome.Refused> check(
            ClusterSpec spec, Collection<QuorumRule> rules, Evidence evidence, String without) {
        return check(spec, rules, evidence, without, "", Mandate.PLANNED);
    }

    /**
     * Returns the veto against an automatic failover, or empty if there is none. Unlike a requested
     * failover, an automatic one is restricted by {@code failover.region}.
     *
     * @param oldPrimary the node whose region {@code failover.region} refers to
     */
    public static Optional<CandidateChoice.Outcome.Refused> checkAutomatic(
            ClusterSpec spec,
            Collection<QuorumRule> rules,
            Evidence evidence,
            String without,
            String oldPrimary) {
        return check(spec, rules, evidence, without, oldPrimary, Mandate.AUTOMATIC);
    }

    /**
     * Returns the nodes that an automatic failover may promote if it passes the dry check,
     * regardless of their WAL positions.
     */
    public static SortedSet<String> successors(
            ClusterSpec spec, Collection<QuorumRule> rules, Evidence evidence, String oldPrimary) {
        SortedSet<String> nodes = new TreeSet<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            boolean able =
                    eligibilityIgnoringWal(spec, rules, oldPrimary, Mandate.AUTOMATIC, node.name())
                            .requireNotPrimary(oldPrimary)
                            .requireSeenAsStandby(evidence)
                            .objection()
                            .isEmpty();
            if (able) {
                nodes.add(node.name());
            }
        }
        return nodes;
    }

    private static Optional<CandidateChoice.Outcome.Refused> check(
            ClusterSpec spec,
            Collection<QuorumRule> rules,
            Evidence evidence,
            String without,
            String oldPrimary,
            Mandate mandate) {
        SortedMap<String, String> against = new TreeMap<>();
        Set<String> reachable = new TreeSet<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            if (!node.name().equals(without)) {
                Eligibility.ignoringDeclaration(node.name())
                        .requireSeenAsStandby(evidence)
                        .objection()
                        .ifPresentOrElse(
                                o -> against.put(node.name(), o), () -> reachable.add(node.name()));
            }
        }
        if (!Quorum.hasEnoughRevoked(rules, reachable)) {
            return Optional.of(
                    new CandidateChoice.Outcome.Refused(Veto.TOO_FEW_REACHABLE, against));
        }
        boolean candidate = false;
        for (String node : reachable) {
            Optional<String> objection =
                    eligibilityIgnoringWal(spec, rules, oldPrimary, mandate, node).objection();
            objection.ifPresent(o -> against.put(node, o));
            candidate |= objection.isEmpty();
        }
        return candidate
                ? Optional.empty()
                : Optional.of(new CandidateChoice.Outcome.Refused(Veto.NO_CANDIDATE, against));
    }

    /**
     * Returns a node's eligibility by the criteria of {@link CandidateChoice} that do not depend on
     * its WAL.
     */
    private static Eligibility eligibilityIgnoringWal(
            ClusterSpec spec,
            Collection<QuorumRule> rules,
            String oldPrimary,
            Mandate mandate,
            String node) {
        return Eligibility.fromClusterFile(spec, oldPrimary, mandate, node).requireVoter(rules);
    }
}

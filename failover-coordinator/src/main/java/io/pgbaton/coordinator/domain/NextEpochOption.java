package io.pgbaton.coordinator.domain;

import static java.util.Collections.disjoint;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeState;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Determines from the monitors' observations whether a stalled recovery should be abandoned
 * although I3 allows no other node to be promoted. No safety decision depends on the result: the
 * next epoch proves its own steps, and may still continue with the same candidate ({@link
 * AbandonedEpochs}). An epoch that an operator forced is abandoned only by another forced failover.
 * Has no side effects.
 */
public final class NextEpochOption {

    private NextEpochOption() {}

    /**
     * Returns what the next epoch could do that the open one cannot, or empty if there is nothing.
     *
     * @param epochs all recorded epochs
     */
    public static Optional<String> of(
            ClusterSpec spec,
            Topology topology,
            Collection<EpochRecord> epochs,
            Journal open,
            Evidence evidence) {
        Journal.Candidate candidate = open.candidate();
        List<QuorumRule> unsealed =
                Quorum.unsealed(topology, epochs).stream()
                        .map(EpochRecord::rule)
                        .filter(Objects::nonNull)
                        .toList();
        if (candidate == null
                || open.forced()
                || !unsealed.stream().allMatch(QuorumRule::synchronous)) {
            return Optional.empty();
        }
        NodeState writable =
                evidence.state(candidate.node()).filter(state -> !state.inRecovery()).orElse(null);
        if (writable == null) {
            return reasonToDropCandidate(spec, unsealed, candidate, evidence);
        }
        return writable.timeline() > candidate.fork().timeline()
                ? reasonToWidenRule(spec, open, candidate, evidence)
                : Optional.of(
                        candidate.node()
                                + " was killed during its promotion, and restarted on the old timeline [T10]");
    }

    /**
     * Returns a reason to retry with a wider quorum rule: the candidate's marker waits for
     * unreachable voters, and other nodes could acknowledge it instead [H3].
     */
    private static Optional<String> reasonToWidenRule(
            ClusterSpec spec, Journal open, Journal.Candidate candidate, Evidence evidence) {
        QuorumRule rule = candidate.rule();
        List<String> reachable =
                rule.voters().stream().filter(voter -> evidence.state(voter).isPresent()).toList();
        QuorumRule next =
                AbandonedEpochs.widened(
                        spec, rule, rule.epoch(), node -> evidence.state(node).isPresent());
        return open.phase() == RecoveryPhase.SEALING
                        && !rule.acknowledgedBy(reachable)
                        && !next.equals(rule)
                ? Optional.of(
                        candidate.node()
                                + " is waiting for unreachable voters; "
                                + (next.synchronous()
                                        ? "other standbys may be able to acknowledge instead"
                                        : "whenShort: degrade lets it commit without them"))
                : Optional.empty();
    }

    /**
     * Returns a reason to roll back to the old primary, if no standby can follow the promoted
     * candidate: the candidate rejects the standbys, or they cannot reach it. The candidate has
     * then acknowledged nothing [H2], and the old primary is unchanged. Applies only to a
     * switchover, because in a failover the old primary was declared failed and may be unable to
     * serve clients.
     *
     * @param epochs all recorded epochs
     */
    public static Optional<String> rollBackToOldPrimary(
            ClusterSpec spec,
            Topology topology,
            Collection<EpochRecord> epochs,
            Journal open,
            Evidence evidence) {
        Journal.Candidate candidate = open.candidate();
        List<QuorumRule> unsealed =
                Quorum.unsealed(topology, epochs).stream()
                        .map(EpochRecord::rule)
                        .filter(Objects::nonNull)
                        .toList();
        if (candidate == null
                || open.kind() != Journal.Kind.SWITCHOVER
                || open.phase() != RecoveryPhase.SEALING
                || !unsealed.stream().allMatch(QuorumRule::synchronous)
                || !isSealedPrimaryIntact(topology, evidence)) {
            return Optional.empty();
        }
        Set<String> others = new TreeSet<>();
        spec.nodes().forEach(node -> others.add(node.name()));
        others.remove(topology.primary());
        unsealed.forEach(rule -> others.remove(rule.primary()));
        if (epochs.stream().anyMatch(record -> !disjoint(record.toReclone(), others))) {
            // A node that has diverged cannot follow any primary until it is rebuilt.
            return Optional.empty();
        }
        Set<String> left = new TreeSet<>(topology.rule().voters());
        left.retainAll(others);
        Set<String> responding = new TreeSet<>(others);
        responding.add(topology.primary());
        return others.stream().allMatch(node -> hasNoUpstream(node, evidence))
                        && Quorum.hasEnoughRevoked(unsealed, responding)
                        && topology.rule().acknowledgedBy(left)
                ? Optional.of(
                        "no standby can replicate from %s, so %s is reinstated as the primary; check the replication login at %s (password file, pg_hba.conf, certificates) in the logs of %s"
                                .formatted(
                                        candidate.node(),
                                        topology.primary(),
                                        candidate.node(),
                                        String.join(", ", others)))
                : Optional.empty();
    }

    /**
     * Returns whether the sealed primary is reachable, and still runs as a primary on the sealed
     * timeline.
     */
    private static boolean isSealedPrimaryIntact(Topology topology, Evidence evidence) {
        return evidence.state(topology.primary())
                .filter(state -> !state.inRecovery())
                .filter(state -> state.timeline() == topology.timeline())
                .isPresent();
    }

    private static boolean hasNoUpstream(String node, Evidence evidence) {
        return evidence.state(node)
                .filter(NodeState::inRecovery)
                .filter(state -> state.receiver() == null)
                .isPresent();
    }

    /**
     * Returns a reason to continue without a lost candidate, if the standbys that can be revoked
     * satisfy I3 for its quorum rule. Either they descend from the candidate [H4], or it has
     * acknowledged nothing and never will [H2].
     */
    private static Optional<String> reasonToDropCandidate(
            ClusterSpec spec,
            List<QuorumRule> unsealed,
            Journal.Candidate candidate,
            Evidence evidence) {
        Set<String> standbys = new TreeSet<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            boolean standby =
                    !node.name().equals(candidate.node())
                            && evidence.state(node.name())
                                    .filter(NodeState::inRecovery)
                                    .isPresent();
            if (standby) {
                standbys.add(node.name());
            }
        }
        return Quorum.hasEnoughRevoked(unsealed, standbys)
                ? Optional.of(
                        candidate.node()
                                + " is unreachable or not promoted; enough of its voters remain to continue without it")
                : Optional.empty();
    }
}

package io.pgbaton.coordinator.domain;

import static java.util.Collections.disjoint;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeState;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Whether an open recovery that goes on in vain is worth giving up although nobody else may be
 * promoted by I3, from what monitors saw. Nothing is decided by it: the next epoch proves what it
 * does, and may still go on with the same candidate ({@link Unsealed}). What somebody ordered is
 * given up by another order only. Pure.
 */
public final class NextEpochOption {

    private NextEpochOption() {}

    /**
     * What the next epoch could do; empty: nothing that this one cannot.
     *
     * @param epochs every epoch on record
     */
    public static Optional<String> of(
            ClusterSpec spec,
            Topology topology,
            Collection<EpochRecord> epochs,
            Journal open,
            Evidence evidence) {
        Journal.Candidate candidate = open.candidate();
        List<DurabilityRule> unsealed =
                Quorum.unsealed(topology, epochs).stream()
                        .map(EpochRecord::rule)
                        .filter(Objects::nonNull)
                        .toList();
        if (candidate == null
                || open.ordered()
                || !unsealed.stream().allMatch(DurabilityRule::synchronous)) {
            return Optional.empty();
        }
        NodeState writable =
                evidence.state(candidate.node()).filter(state -> !state.inRecovery()).orElse(null);
        if (writable == null) {
            return withoutIt(spec, unsealed, candidate, evidence);
        }
        return writable.timeline() > candidate.fork().timeline()
                ? anotherRule(spec, open, candidate, evidence)
                : Optional.of(candidate.node() + " was killed in mid-promotion, and started [T10]");
    }

    /** Its marker waits for voters that nobody reaches, and there are others [H3]. */
    private static Optional<String> anotherRule(
            ClusterSpec spec, Journal open, Journal.Candidate candidate, Evidence evidence) {
        DurabilityRule rule = candidate.rule();
        List<String> reachable =
                rule.voters().stream().filter(voter -> evidence.state(voter).isPresent()).toList();
        boolean more = !Unsealed.widened(spec, rule, rule.epoch()).equals(rule);
        return open.phase() == RecoveryPhase.SEALING && !rule.acknowledgedBy(reachable) && more
                ? Optional.of(
                        candidate.node() + " waits for voters that are lost; others may do instead")
                : Optional.empty();
    }

    /**
     * Whether the old primary could take the role back from a promoted candidate that nobody can
     * follow: it keeps standbys out, or they do not find it. Nothing was acknowledged there then
     * [H2], and the old primary stands where it was left. Only in a switchover: else it was
     * convicted, and may not be able to serve.
     *
     * @param epochs every epoch on record
     */
    public static Optional<String> back(
            ClusterSpec spec,
            Topology topology,
            Collection<EpochRecord> epochs,
            Journal open,
            Evidence evidence) {
        Journal.Candidate candidate = open.candidate();
        List<DurabilityRule> unsealed =
                Quorum.unsealed(topology, epochs).stream()
                        .map(EpochRecord::rule)
                        .filter(Objects::nonNull)
                        .toList();
        if (candidate == null
                || open.kind() != Journal.Kind.SWITCHOVER
                || open.phase() != RecoveryPhase.SEALING
                || !unsealed.stream().allMatch(DurabilityRule::synchronous)
                || !stands(topology, evidence)) {
            return Optional.empty();
        }
        Set<String> others = new TreeSet<>();
        spec.nodes().forEach(node -> others.add(node.name()));
        others.remove(topology.primary());
        unsealed.forEach(rule -> others.remove(rule.primary()));
        if (epochs.stream().anyMatch(record -> !disjoint(record.toReclone(), others))) {
            // Whoever left the line follows nobody before it is rebuilt.
            return Optional.empty();
        }
        Set<String> left = new TreeSet<>(topology.rule().voters());
        left.retainAll(others);
        Set<String> heard = new TreeSet<>(others);
        heard.add(topology.primary());
        return others.stream().allMatch(node -> followsNobody(node, evidence))
                        && Quorum.enough(unsealed, heard)
                        && topology.rule().acknowledgedBy(left)
                ? Optional.of(
                        "nobody can follow %s, so %s takes the writes back; check the replication login at %s (password file, pg_hba.conf, certificates) in the logs of %s"
                                .formatted(
                                        candidate.node(),
                                        topology.primary(),
                                        candidate.node(),
                                        String.join(", ", others)))
                : Optional.empty();
    }

    /** Whether the sealed primary is there, and still one. */
    private static boolean stands(Topology topology, Evidence evidence) {
        return evidence.state(topology.primary())
                .filter(state -> !state.inRecovery())
                .filter(state -> state.timeline() == topology.timeline())
                .isPresent();
    }

    private static boolean followsNobody(String node, Evidence evidence) {
        return evidence.state(node)
                .filter(NodeState::inRecovery)
                .filter(state -> state.receiver() == null)
                .isPresent();
    }

    /**
     * It is lost. Whoever can be revoked meets its rule: they descend from it [H4], or it has
     * acknowledged nothing and never will [H2].
     */
    private static Optional<String> withoutIt(
            ClusterSpec spec,
            List<DurabilityRule> unsealed,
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
        return Quorum.enough(unsealed, standbys)
                ? Optional.of(candidate.node() + " is lost; those that are left meet its rule")
                : Optional.empty();
    }
}

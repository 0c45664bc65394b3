package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.NodeState;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the data loss of a failover when a quorum rule with n = 0 applies. Nothing then proves
 * that a standby has every acknowledged commit, so an automatic failover is based on the
 * replication lag when the primary was last seen (docs/design/failover.md, "n = 0"). A new decider
 * has no estimate until it has seen the primary. Not thread-safe.
 */
public final class AsyncDataLossEstimate {

    private Epoch epoch = Epoch.NONE;
    private @Nullable Lsn written;

    /** Records the WAL position that the primary currently reports. */
    public void recordPrimaryPosition(Topology topology, Evidence evidence) {
        if (!topology.epoch().equals(epoch)) {
            epoch = topology.epoch();
            written = null;
        }
        evidence.state(topology.primary())
                .filter(state -> !state.inRecovery())
                .map(NodeState::writeLsn)
                .map(Lsn::parse)
                .ifPresent(lsn -> written = lsn);
    }

    /**
     * Returns the veto against an automatic failover that may lose commits, or empty if there is
     * none.
     *
     * @param rules every quorum rule that must be satisfied ({@link Quorum#rules})
     * @param verdict the verdict that declared the primary failed; unless the primary is proven
     *     dead and answers no vantage, it may still be committing alone
     * @param without the primary
     */
    public Optional<CandidateChoice.Outcome.Refused> veto(
            ClusterSpec spec,
            Collection<QuorumRule> rules,
            Evidence evidence,
            Verdict verdict,
            String without) {
        if (rules.stream().allMatch(QuorumRule::synchronous)) {
            return Optional.empty();
        }
        OptionalLong missing = missingBytes(spec, evidence, without);
        if (missing.isEmpty()) {
            return refused(
                    without,
                    "has not been seen recently, so the data loss of a failover is unknown");
        }
        if (missing.getAsLong() > spec.failover().maxLagBytes()) {
            return refused(
                    without,
                    "had written "
                            + missing.getAsLong()
                            + " bytes more WAL than any reachable standby has, and failover.maxLagBytes is "
                            + spec.failover().maxLagBytes());
        }
        if (!(verdict instanceof Verdict.Dead)) {
            return refused(
                    without, "is not proven dead, and may still be committing without a standby");
        }
        return answeringVantage(spec, evidence, without)
                .flatMap(vantage ->
                        refused(
                                without,
                                "still responds to vantage "
                                        + vantage
                                        + ", and can commit without a standby"));
    }

    /**
     * Returns the veto against any automatic failover after the quorum rule was edited. The user
     * has not accepted a loss then, and the primary's last known position is only a lower bound.
     */
    public static Optional<CandidateChoice.Outcome.Refused> vetoAfterEdit(Topology topology) {
        return topology.ruleWasEdited()
                ? refused(
                        topology.primary(),
                        "may have the only copy of commits, because its synchronous_standby_names was changed outside pgbaton")
                : Optional.empty();
    }

    /**
     * Returns a vantage that the node still answers, even if only to say that it is starting up. A
     * firewall may be refusing the connections of the majority.
     */
    private static Optional<String> answeringVantage(
            ClusterSpec spec, Evidence evidence, String node) {
        return evidence.of(node).entrySet().stream()
                .filter(observation -> observation.getValue().fresh())
                .filter(observation ->
                        observation.getValue().alive()
                                || observation
                                        .getValue()
                                        .restarting(spec.failover().restartGrace()))
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    private static Optional<CandidateChoice.Outcome.Refused> refused(String node, String why) {
        return Optional.of(
                new CandidateChoice.Outcome.Refused(Veto.MAY_LOSE_COMMITS, Map.of(node, why)));
    }

    /**
     * Returns the number of WAL bytes that the primary had written when it was last seen and that
     * no reachable standby has.
     */
    private OptionalLong missingBytes(ClusterSpec spec, Evidence evidence, String without) {
        Lsn end = written;
        if (end == null) {
            return OptionalLong.empty();
        }
        Lsn furthest =
                spec.nodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> !node.equals(without))
                        .flatMap(node -> evidence.state(node).stream())
                        .filter(NodeState::inRecovery)
                        .flatMap(AsyncDataLossEstimate::positions)
                        .reduce(Lsn.ZERO, Lsn::max);
        return OptionalLong.of(Math.max(0, end.bytes() - furthest.bytes()));
    }

    private static Stream<Lsn> positions(NodeState standby) {
        return Stream.of(
                        Optional.ofNullable(standby.receiveLsn()),
                        Optional.ofNullable(standby.replayLsn()))
                .flatMap(Optional::stream)
                .map(Lsn::parse);
    }
}

package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.OwnRole;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Detects that no write succeeds although no failover is due. Each vantage's heartbeat is an
 * ordinary write, so if no heartbeat commits, clients' writes do not either.
 */
final class WaitingWrites {

    private WaitingWrites() {}

    static Optional<Finding> of(
            ClusterSpec spec, Topology topology, Judgement judgement, Evidence evidence) {
        if (isReportedElsewhere(judgement)) {
            return Optional.empty();
        }
        List<AgedObservation> fresh =
                spec.failover().vantages().stream()
                        .map(evidence.of(topology.primary())::get)
                        .filter(observation -> observation != null && observation.fresh())
                        .toList();
        Map<HeartbeatOutcome, NodeObserved.Heartbeat> ended = new EnumMap<>(HeartbeatOutcome.class);
        List<AgedObservation> without = new ArrayList<>();
        for (AgedObservation observation : fresh) {
            NodeObserved.Heartbeat heartbeat = observation.seen().heartbeat();
            if (!observation.answered()) {
                without.add(observation);
            } else if (heartbeat != null && heartbeat.epoch() == topology.epoch().number()) {
                ended.put(heartbeat.outcome(), heartbeat);
            }
        }
        if (ended.containsKey(HeartbeatOutcome.COMMITTED)
                || (ended.isEmpty() && without.size() < Math.max(1, fresh.size()))) {
            return Optional.empty();
        }
        String unproven =
                isOnlySlow(spec, topology, evidence, ended.keySet())
                        ? topology.primary() + " responds slowly"
                        : monitorOnlyCause(topology.primary(), ended, without);
        if (unproven != null) {
            return Optional.of(
                    Finding.warning(
                            Kind.WRITES_UNPROVEN,
                            spec.name(),
                            "the health-monitors cannot write to %s, so it is unknown whether clients can: %s"
                                    .formatted(topology.primary(), unproven)));
        }
        return Optional.of(
                Finding.critical(
                        Kind.NO_WRITES,
                        spec.name(),
                        ended.containsKey(HeartbeatOutcome.UNANSWERED)
                                ? hangingCommitsText(spec, topology, evidence)
                                : "writes are failing: "
                                        + why(topology.primary(), ended, without)));
    }

    /** Returns whether a slow primary is the only known reason why the heartbeats fail. */
    private static boolean isOnlySlow(
            ClusterSpec spec, Topology topology, Evidence evidence, Set<HeartbeatOutcome> ended) {
        return SlowNodes.isSlow(spec, evidence, topology.primary())
                && !ended.contains(HeartbeatOutcome.DISK_FULL)
                && !ended.contains(HeartbeatOutcome.READ_ONLY)
                && evidence.state(topology.primary())
                        .filter(state -> lacksStandbys(topology.rule(), streaming(state)))
                        .isEmpty();
    }

    private static boolean lacksStandbys(QuorumRule rule, Set<String> streaming) {
        return rule.synchronous() && !rule.acknowledgedBy(streaming);
    }

    private static Set<String> streaming(NodeState primary) {
        return primary.senders().stream()
                .filter(sender -> sender.state().equals("streaming"))
                .map(NodeState.Sender::name)
                .collect(Collectors.toSet());
    }

    /**
     * Returns why the health-monitors cannot write, if the cause may not affect clients: their own
     * role's privileges, or a running server that rejects their logins. Returns null if clients are
     * affected too.
     */
    private static @Nullable String monitorOnlyCause(
            String primary,
            Map<HeartbeatOutcome, NodeObserved.Heartbeat> ended,
            List<AgedObservation> without) {
        if (ended.isEmpty()) {
            return without.stream().allMatch(s -> s.seen().outcome() == ProbeOutcome.REJECTED)
                    ? primary + " " + Condition.describeUnreadable(without)
                    : null;
        }
        NodeObserved.Heartbeat failed = ended.get(HeartbeatOutcome.FAILED);
        return ended.size() == 1 && failed != null && OwnRole.isRoleSpecific(failed.detail())
                ? failed.detail()
                : null;
    }

    /**
     * Returns whether a refusal or the verdict's own alert already reports the cause and the
     * remedy.
     */
    private static boolean isReportedElsewhere(Judgement judgement) {
        return judgement.verdict().allowsFailover()
                || judgement.verdict() instanceof Verdict.DiskFull
                || judgement.verdict() instanceof Verdict.ReadOnly
                || judgement.deadButUnconfirmed()
                || !judgement.unreadableVoters().isEmpty();
    }

    private static String why(
            String primary,
            Map<HeartbeatOutcome, NodeObserved.Heartbeat> ended,
            List<AgedObservation> without) {
        for (Map.Entry<HeartbeatOutcome, NodeObserved.Heartbeat> failed : ended.entrySet()) {
            return switch (failed.getKey()) {
                case DISK_FULL -> "the disk of " + primary + " is full; free some space";
                case READ_ONLY -> primary + " is read-only; check default_transaction_read_only";
                default -> "%s responds, but %s".formatted(primary, detail(failed.getValue()));
            };
        }
        return primary + " " + Condition.describeUnreadable(without);
    }

    private static String detail(NodeObserved.Heartbeat failed) {
        String detail = failed.detail();
        return detail == null ? "the health-monitors' writes fail; see their logs" : detail;
    }

    /** Returns the alert text for commits that hang. */
    private static String hangingCommitsText(
            ClusterSpec spec, Topology topology, Evidence evidence) {
        String primary = topology.primary();
        QuorumRule rule = topology.rule();
        @Nullable NodeState state = evidence.state(primary).orElse(null);
        Set<String> streaming = state == null ? Set.of() : streaming(state);
        if (lacksStandbys(rule, streaming)) {
            List<String> missing =
                    spec.nodes().stream()
                            .filter(ClusterSpec.Node::promotable)
                            .map(ClusterSpec.Node::name)
                            .filter(node -> !node.equals(primary) && !streaming.contains(node))
                            .toList();
            return "writes are blocked waiting for %s of %s: %s; start %s on %s"
                    .formatted(
                            rule.n() == 1 ? "a standby" : rule.n() + " standbys",
                            primary,
                            missing.stream()
                                    .map(node ->
                                            node
                                                    + " "
                                                    + Condition.ofStandby(evidence, node, primary))
                                    .collect(Collectors.joining("; ")),
                            MissingStandbys.programName(spec),
                            String.join(" or ", missing));
        }
        if (state != null && !rule.standbyNames().matches(state.synchronousStandbyNames())) {
            return "writes are blocked: synchronous_standby_names of %s is %s; pgbaton expects %s"
                    .formatted(primary, state.synchronousStandbyNames(), rule.standbyNames());
        }
        return "writes are blocked: commits on %s hang although enough standbys are streaming; check wait_event in its pg_stat_activity, and the standbys' disks"
                .formatted(primary);
    }
}

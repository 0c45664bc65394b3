package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.ReplayBacklog;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds standbys that do not stream, or whose replay lag would delay a failover. */
final class MissingStandbys {

    /**
     * The replay lag above which a standby is reported, as the age of its data or the time that it
     * needs.
     */
    private static final Duration LAG_THRESHOLD = Duration.ofSeconds(10);

    private MissingStandbys() {}

    static List<Finding> of(
            ClusterSpec spec,
            String primary,
            Evidence evidence,
            Set<String> following,
            Set<String> reportedElsewhere) {
        List<Finding> found = new ArrayList<>();
        boolean written = heartbeatsCommit(evidence, primary);
        for (ClusterSpec.Node node : spec.nodes()) {
            if (node.name().equals(primary) || reportedElsewhere.contains(node.name())) {
                continue;
            }
            if (evidence.hasTooLowLimit(node.name())) {
                Kind kind =
                        following.contains(node.name())
                                ? Kind.STANDBY_BEHIND
                                : Kind.STANDBY_MISSING;
                found.add(
                        Finding.warning(
                                kind,
                                node.name(),
                                node.name() + " " + Parameters.LOW_LIMIT_ADVICE));
            } else if (following.contains(node.name())) {
                evidence.state(node.name())
                        .flatMap(state -> behind(node.name(), state, evidence, written))
                        .ifPresent(found::add);
            } else if (evidence.state(node.name()).filter(MissingStandbys::isHeld).isPresent()) {
                found.add(held(node.name(), primary, evidence));
            } else if (!hasUnreadableReceiver(evidence, node.name())
                    && !isUnknown(spec, evidence, node.name())) {
                found.add(
                        Finding.warning(
                                Kind.STANDBY_MISSING,
                                node.name(),
                                "%s does not stream from %s: %s"
                                        .formatted(
                                                node.name(),
                                                primary,
                                                causeAndRemedy(
                                                        spec, evidence, node.name(), primary))));
            }
        }
        return found;
    }

    private static String causeAndRemedy(
            ClusterSpec spec, Evidence evidence, String node, String primary) {
        String condition = "it " + Condition.ofStandby(evidence, node, primary);
        if (evidence.isStartingOrStopping(node)) {
            return condition + "; its log shows the progress";
        }
        return evidence.backlog(node)
                .filter(_ -> evidence.state(node).isPresent())
                .map(backlog -> "it must first replay " + backlog.describe())
                .orElseGet(() ->
                        "%s; start %s there, or see its log%s"
                                .formatted(condition, programName(spec), removalAdvice(spec)));
    }

    /**
     * Returns whether a standby's state is unknown because the node is slow, or because no monitor
     * reports anything. Other findings name those causes.
     */
    private static boolean isUnknown(ClusterSpec spec, Evidence evidence, String node) {
        return evidence.state(node).isEmpty()
                && (SlowNodes.isSlow(spec, evidence, node)
                        || evidence.of(node).values().stream().noneMatch(AgedObservation::fresh));
    }

    /**
     * Returns whether a standby runs without a walreceiver while its replay is paused or delayed.
     */
    private static boolean isHeld(NodeState state) {
        return state.inRecovery()
                && state.receiver() == null
                && (state.replayPaused() || Boolean.TRUE.equals(state.delayed()));
    }

    private static Finding held(String node, String primary, Evidence evidence) {
        boolean paused = evidence.state(node).filter(NodeState::replayPaused).isPresent();
        return Finding.warning(
                Kind.STANDBY_MISSING,
                node,
                paused
                        ? "%s does not stream from %s while its replay is paused; to resume it, run select pg_wal_replay_resume()"
                                .formatted(node, primary)
                        : "%s is a delayed standby, and does not stream from %s; see its log and the coordinator's"
                                .formatted(node, primary));
    }

    /**
     * Returns whether the monitors' heartbeat writes commit. A standby's lag is the age of its
     * newest heartbeat, so without heartbeats all standbys appear to lag.
     */
    private static boolean heartbeatsCommit(Evidence evidence, String primary) {
        return evidence.of(primary).values().stream()
                .filter(AgedObservation::fresh)
                .map(observation -> observation.seen().heartbeat())
                .anyMatch(heartbeat ->
                        heartbeat != null && heartbeat.outcome() == HeartbeatOutcome.COMMITTED);
    }

    /**
     * Returns whether a standby has a walreceiver whose status the monitor role may not read, so
     * that it may be streaming.
     */
    private static boolean hasUnreadableReceiver(Evidence evidence, String node) {
        return evidence.state(node)
                .map(NodeState::receiver)
                .filter(receiver -> receiver.status().equals(NodeState.HIDDEN))
                .isPresent();
    }

    private static Optional<Finding> behind(
            String node, NodeState state, Evidence evidence, boolean written) {
        if (state.replayPaused()) {
            return Optional.of(
                    Finding.warning(
                            Kind.STANDBY_BEHIND,
                            node,
                            node
                                    + " receives WAL but does not apply it, because its replay is paused;"
                                    + " to resume it, run select pg_wal_replay_resume()"));
        }
        Double lag = state.lagSeconds();
        ReplayBacklog backlog = evidence.backlog(node).orElse(null);
        boolean old =
                written
                        && lag != null
                        && lag > LAG_THRESHOLD.toSeconds()
                        && !Boolean.TRUE.equals(state.delayed());
        if (!old && (backlog == null || !backlog.advancesForLongerThan(LAG_THRESHOLD))) {
            return Optional.empty();
        }
        String cause =
                backlog == null
                        ? " has a replication lag of more than " + LAG_THRESHOLD.toSeconds() + " s"
                        : " lags in replay, and a failover that needs it would wait until it has replayed "
                                + backlog.describe();
        return Optional.of(
                Finding.warning(
                        Kind.STANDBY_BEHIND,
                        node,
                        node + cause + "; check its disk, its load and its long-running queries"));
    }

    /**
     * Returns extra advice for a Patroni cluster. Patroni lists its own members, and omits those
     * that have left.
     */
    private static String removalAdvice(ClusterSpec spec) {
        return spec.engine() == ClusterSpec.Engine.PATRONI
                ? "; if it was removed permanently, apply the cluster file again"
                : "";
    }

    /** Returns the name of the program that the operator should start. */
    static String programName(ClusterSpec spec) {
        return spec.engine() == ClusterSpec.Engine.PATRONI ? "Patroni" : "PostgreSQL";
    }
}

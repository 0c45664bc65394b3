package io.pgbaton.coordinator.domain.restart;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.RestartRequest.RestartStep;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.Lag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines which nodes a rolling restart restarts, in which order, and whether a node is back in
 * sync. Only one node is out of service at a time. Has no side effects.
 */
public record RestartPlan(ClusterSpec spec, Topology topology, Evidence evidence) {

    /**
     * Returns the nodes to restart: the standbys first, the primary last.
     *
     * @param only the single node to restart, even without a pending setting; null for all nodes
     *     with a setting that needs a restart
     */
    public List<RestartStep> stops(@Nullable String only) {
        List<RestartStep> stops = new ArrayList<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            if (!node.name().equals(topology.primary())) {
                add(stops, node.name(), only);
            }
        }
        add(stops, topology.primary(), only);
        return stops;
    }

    /** Returns the same nodes, with the primary first and restarted in place. */
    public static List<RestartStep> primaryFirst(List<RestartStep> stops) {
        return Stream.concat(
                        stops.stream()
                                .filter(RestartStep::moves)
                                .map(stop ->
                                        RestartStep.waitingInPlace(stop.node(), stop.pending())),
                        stops.stream().filter(stop -> !stop.moves()))
                .toList();
    }

    /**
     * Returns whether the declared parameters have yet to be written to the nodes, or a restart
     * that they need has yet to be observed.
     */
    public boolean awaitsParameters(Optional<ParameterReport> report) {
        return report.map(known ->
                        !known.declared().equals(spec.parameters())
                                || known.nodes().stream()
                                        .anyMatch(node ->
                                                !pending(node.node())
                                                        .containsAll(node.pendingRestart())))
                .orElse(!spec.parameters().isEmpty());
    }

    /** Returns whether a node responds, and none of the step's settings is pending any more. */
    public boolean runsWithNewSettings(RestartStep stop) {
        return evidence.state(stop.node()).isPresent()
                && Collections.disjoint(pending(stop.node()), stop.pending());
    }

    private List<String> pending(String node) {
        return evidence.state(node).map(NodeState::pendingRestart).orElse(List.of());
    }

    private void add(List<RestartStep> stops, String node, @Nullable String only) {
        List<String> pending = pending(node);
        if (only == null ? !pending.isEmpty() : only.equals(node)) {
            stops.add(RestartStep.waiting(node, node.equals(topology.primary()), pending));
        }
    }

    /**
     * Returns why no node may be stopped now (a standby is out of sync, or the quorum rule is
     * changing), or empty if one may be.
     */
    public Optional<String> reasonToWait() {
        if (topology.pending() != null) {
            return Optional.of(
                    "the quorum rule is being changed to " + topology.pending().standbyNames());
        }
        return spec.nodes().stream()
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(topology.primary()))
                .flatMap(node -> notInSyncReason(node).stream())
                .findFirst();
    }

    /**
     * Returns how far a standby has replayed, if it is more than a switchover's limit behind the
     * primary.
     */
    public Optional<Lsn> replayedWhileBehind(String node) {
        Optional<Lsn> end =
                evidence.state(topology.primary()).map(NodeState::writeLsn).map(Lsn::parse);
        return evidence.state(node)
                .map(NodeState::replayLsn)
                .map(Lsn::parse)
                .filter(replayed ->
                        end.filter(written -> written.bytes() - replayed.bytes() > Lag.MAX_BYTES)
                                .isPresent());
    }

    /** Returns why a standby is not in sync with the primary, or empty if it is. */
    public Optional<String> notInSyncReason(String node) {
        NodeState state = evidence.state(node).orElse(null);
        if (state == null) {
            return Optional.of(node + " is unreachable");
        }
        if (!state.inRecovery()) {
            return Optional.of(node + " is not a standby");
        }
        if (Boolean.TRUE.equals(state.delayed())
                && !spec.nodeOrThrow(node).promotable()
                && !topology.rule().voters().contains(node)) {
            // After a restart or a role change, a delayed standby streams only once its delay has
            // passed.
            return Optional.empty();
        }
        if (!StreamingStandbys.follows(spec, topology, node, state)) {
            return Optional.of(node + " does not stream from " + topology.primary());
        }
        if (spec.nodeOrThrow(node).promotable() && !topology.rule().voters().contains(node)) {
            return Optional.of(node + " is not a voter yet");
        }
        Optional<Long> behind = evidence.lag(topology.primary(), node);
        if (behind.isEmpty() || behind.get() > Lag.MAX_BYTES) {
            return Optional.of(node + " is behind " + topology.primary());
        }
        return Optional.empty();
    }

    /**
     * Returns why a non-promotable standby must not be restarted, or empty if it may be. A restart
     * resumes paused replay, and the pause may be protecting data.
     */
    public Optional<String> restartObjection(String node) {
        return evidence.state(node)
                .filter(state -> state.replayPaused() && !spec.nodeOrThrow(node).promotable())
                .map(state ->
                        "replay on %1$s is paused, and a restart would resume it; run select pg_wal_replay_resume() there first, or restart PostgreSQL on %1$s yourself"
                                .formatted(node));
    }

    /**
     * Returns why a restarted node is not yet in sync or still has its settings pending, or empty
     * if its restart is complete.
     */
    public Optional<String> incompleteReason(RestartStep stop) {
        List<String> left = new ArrayList<>(pending(stop.node()));
        left.retainAll(stop.pending());
        Optional<String> out =
                !stop.inPlace()
                        ? notInSyncReason(stop.node())
                        : evidence.state(stop.node()).isEmpty()
                                ? Optional.of(stop.node() + " is unreachable")
                                : reasonToWait();
        return out.isEmpty() && !left.isEmpty()
                ? Optional.of(stop.node() + " still has a pending restart for " + left)
                : out;
    }
}

package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.RestartRequest.RestartStep;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.Lag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    private void add(List<RestartStep> stops, String node, @Nullable String only) {
        List<String> pending =
                evidence.state(node).map(NodeState::pendingRestart).orElse(List.of());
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
        if (behind.isEmpty() || behind.get() > Lag.MOST) {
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
                .map(
                        state ->
                                "replay on %1$s is paused, and a restart would resume it; run select pg_wal_replay_resume() there first, or restart PostgreSQL on %1$s yourself"
                                        .formatted(node));
    }

    /**
     * Returns why a restarted node is not yet in sync or still has its settings pending, or empty
     * if its restart is complete.
     */
    public Optional<String> incompleteReason(RestartStep stop) {
        List<String> left =
                new ArrayList<>(
                        evidence.state(stop.node())
                                .map(NodeState::pendingRestart)
                                .orElse(List.of()));
        left.retainAll(stop.pending());
        Optional<String> out = notInSyncReason(stop.node());
        return out.isEmpty() && !left.isEmpty()
                ? Optional.of(stop.node() + " still has a pending restart for " + left)
                : out;
    }
}

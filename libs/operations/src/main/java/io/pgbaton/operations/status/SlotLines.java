package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.FailoverSlots;
import io.pgbaton.operations.status.ClusterStatus.SlotLine;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether the consumer of each logical replication slot would survive a change of
 * primary (docs/design/failover.md, I18).
 *
 * @param states the states of the nodes that respond
 */
record SlotLines(
        ClusterSpec spec, Topology topology, boolean recovering, Map<String, NodeState> states) {

    static List<SlotLine> of(
            Collection<NodeObserved> seen,
            ClusterSpec spec,
            Topology topology,
            @Nullable Journal journal,
            Instant now) {
        if (spec.engine() != ClusterSpec.Engine.STREAMING || spec.isRemote(topology.primary())) {
            return List.of();
        }
        Map<String, NodeState> states = new HashMap<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            NodeObservations observed =
                    new NodeObservations(
                            seen.stream().filter(one -> one.node().equals(node.name())).toList(),
                            0,
                            now);
            if (observed.responds()) {
                observed.lastReportedState().ifPresent(state -> states.put(node.name(), state));
            }
        }
        return new SlotLines(spec, topology, journal != null && !journal.phase().terminal(), states)
                .lines();
    }

    List<SlotLine> lines() {
        NodeState primary = states.get(topology.primary());
        NodeState.LogicalDecoding decoding = primary == null ? null : primary.logicalDecoding();
        if (primary == null || decoding == null) {
            return List.of();
        }
        return decoding.slots().stream()
                .map(slot -> {
                    String reason =
                            slotProblem(slot)
                                    .or(() -> primaryProblem(primary, decoding))
                                    .or(() -> standbyProblem(slot.name(), primary))
                                    .orElse(null);
                    return new SlotLine(
                            slot.name(),
                            reason == null
                                    ? SlotLine.State.SYNCHRONIZED
                                    : SlotLine.State.NOT_SYNCHRONIZED,
                            reason);
                })
                .toList();
    }

    private static Optional<String> slotProblem(NodeState.LogicalSlot slot) {
        if (!slot.valid()) {
            return Optional.of("the slot has been invalidated");
        }
        return slot.failover()
                ? Optional.empty()
                : Optional.of("the slot was not created with failover = true");
    }

    private Optional<String> primaryProblem(NodeState primary, NodeState.LogicalDecoding decoding) {
        if (!FailoverSlots.areEnabled(spec)) {
            return Optional.of(
                    "spec.parameters must set sync_replication_slots to on, and must not set synchronized_standby_slots");
        }
        if (!FailoverSlots.isSupported(primary.serverVersion())) {
            return Optional.of(topology.primary() + " needs " + FailoverSlots.RELEASES);
        }
        if (recovering) {
            return Optional.of("the primary is being changed");
        }
        if (!topology.rule().synchronous()) {
            return Optional.of("replication is asynchronous");
        }
        return decoding.synchronizedStandbySlots().equals(FailoverSlots.settingFor(topology.rule()))
                ? Optional.empty()
                : Optional.of(
                        "synchronized_standby_slots does not list the voters yet; if this lasts, run grants.sql again");
    }

    /**
     * Checks every node that could be promoted. A node that is neither a voter nor streaming lacks
     * commits that the voters have, so it could not.
     */
    private Optional<String> standbyProblem(String slot, NodeState primary) {
        return spec.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(topology.primary()))
                .filter(node ->
                        topology.voters().contains(node)
                                || isStreaming(node)
                                || primary.senders().stream()
                                        .anyMatch(sender -> sender.name().equals(node)))
                .flatMap(node ->
                        copyProblem(node, slot, primary).map(why -> node + " " + why).stream())
                .findFirst();
    }

    private Optional<String> copyProblem(String node, String slot, NodeState primary) {
        NodeState standby = states.get(node);
        if (standby == null || !isStreaming(node)) {
            return Optional.of("is not known to be streaming");
        }
        NodeState.LogicalDecoding decoding = standby.logicalDecoding();
        if (decoding == null || !FailoverSlots.isSupported(standby.serverVersion())) {
            return Optional.of(
                    "needs " + FailoverSlots.RELEASES + ", and a current health-monitor");
        }
        if (!decoding.synchronizing()) {
            return Optional.of("needs hot_standby_feedback = on and sync_replication_slots = on");
        }
        if (FailoverSlots.missingOn(standby, primary).contains(slot)) {
            return Optional.of(
                    "has no usable copy yet; let the consumer run, or see that node's log");
        }
        return FailoverSlots.isOwn(decoding.synchronizedStandbySlots())
                ? Optional.empty()
                : Optional.of("has no synchronized_standby_slots yet");
    }

    private boolean isStreaming(String node) {
        NodeState state = states.get(node);
        NodeState.Receiver receiver = state == null ? null : state.receiver();
        return receiver != null
                && receiver.status().equals("streaming")
                && SlotNames.of(topology.epoch(), node).equals(receiver.slot());
    }
}

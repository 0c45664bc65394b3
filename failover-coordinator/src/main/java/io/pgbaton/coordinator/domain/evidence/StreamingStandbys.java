package io.pgbaton.coordinator.domain.evidence;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeState;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Determines from the standbys' own reports which of them stream from the sealed primary through
 * this epoch's slot. Has no side effects.
 */
public final class StreamingStandbys {

    private StreamingStandbys() {}

    /** Returns all standbys that stream from the sealed primary through this epoch's slot. */
    public static SortedSet<String> of(ClusterSpec spec, Topology topology, Evidence evidence) {
        SortedSet<String> following = new TreeSet<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            evidence.state(node.name())
                    .filter(state -> follows(spec, topology, node.name(), state))
                    .ifPresent(state -> following.add(node.name()));
        }
        return following;
    }

    /**
     * Returns the standbys that stream through any slot, for clusters whose slots pgbaton does not
     * name.
     */
    public static SortedSet<String> ofAnySlot(ClusterSpec spec, Evidence evidence) {
        SortedSet<String> streaming = new TreeSet<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            evidence.state(node.name())
                    .map(NodeState::receiver)
                    .filter(receiver -> receiver.status().equals("streaming"))
                    .ifPresent(receiver -> streaming.add(node.name()));
        }
        return streaming;
    }

    /**
     * Returns whether a node that is not known to follow the primary is a standby that must be
     * repointed. A standby whose walreceiver status the monitor may not read is excluded, because
     * it may be following.
     */
    public static boolean needsRepointing(NodeState state) {
        NodeState.Receiver receiver = state.receiver();
        return state.inRecovery()
                && (receiver == null || !receiver.status().equals(NodeState.HIDDEN));
    }

    /**
     * Returns whether a node streams from the sealed primary. The node must use this epoch's slot,
     * which only that primary has (I13), and the primary's current address in the cluster file.
     */
    public static boolean follows(
            ClusterSpec spec, Topology topology, String node, NodeState state) {
        ClusterSpec.Node primary = spec.nodeOrThrow(topology.primary());
        NodeState.Receiver receiver = state.receiver();
        return state.inRecovery()
                && receiver != null
                && receiver.status().equals("streaming")
                && SlotNames.of(topology.epoch(), node).equals(receiver.slot())
                && primary.host().equals(receiver.senderHost())
                && primary.port() == receiver.senderPort();
    }
}

package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.events.NodeState;
import java.util.ArrayList;
import java.util.List;

/**
 * Determines the order in which standbys move from the primary's previous address to its new one.
 * They reconnect one at a time, so that commits continue even if the standbys cannot use the new
 * address. Has no side effects.
 */
public final class Relocation {

    private Relocation() {}

    /** Returns whether a standby has to keep its working connection for now. */
    public static boolean mustWait(
            ClusterSpec spec, Topology topology, String node, Evidence evidence) {
        List<String> atPreviousAddress = new ArrayList<>();
        boolean anotherIsDisconnected = false;
        for (ClusterSpec.Node other : spec.nodes()) {
            NodeState state =
                    evidence.state(other.name()).filter(NodeState::inRecovery).orElse(null);
            if (state == null) {
                continue;
            }
            NodeState.Receiver receiver = state.receiver();
            if (receiver == null || !receiver.status().equals("streaming")) {
                anotherIsDisconnected |= other.promotable();
            } else if (SlotNames.of(topology.epoch(), other.name()).equals(receiver.slot())
                    && !StreamingStandbys.follows(spec, topology, other.name(), state)) {
                atPreviousAddress.add(other.name());
            }
        }
        int turn = atPreviousAddress.indexOf(node);
        return turn > 0 || (turn == 0 && anotherIsDisconnected);
    }
}

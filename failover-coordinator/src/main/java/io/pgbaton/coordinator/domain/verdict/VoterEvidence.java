package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Evidence about the primary from the state of the voters' walreceivers.
 *
 * <p>Only a walreceiver that is connected to the primary shows that the primary is alive. One that
 * streams from another standby keeps streaming, keepalives included, after the primary has died. A
 * walreceiver whose status the monitor role may not read (a grant is missing) is no evidence either
 * way.
 *
 * @param cutOff the reachable voters that do not stream, whose last message is too old by their own
 *     clock, or that stream from another node of the cluster
 * @param vouching the reachable voters that stream from the primary
 * @param unread the reachable voters whose walreceiver status may not be read
 * @param starved whether too few voters are left to acknowledge a commit, under every quorum rule
 */
record VoterEvidence(
        SortedSet<String> cutOff,
        SortedSet<String> vouching,
        SortedSet<String> unread,
        boolean starved,
        List<String> lines) {

    /** A walreceiver whose last message is older than this counts as cut off. */
    static final Duration CUT_OFF_AFTER = Duration.ofSeconds(2);

    /**
     * @param reconnecting the voters that the decider has just disconnected, which do not count as
     *     cut off
     */
    static VoterEvidence of(
            ClusterSpec spec, Topology topology, Evidence evidence, Set<String> reconnecting) {
        SortedSet<String> cutOff = new TreeSet<>();
        SortedSet<String> vouching = new TreeSet<>();
        SortedSet<String> unread = new TreeSet<>();
        List<String> lines = new ArrayList<>();
        List<QuorumRule> rules = topology.rules();
        for (String voter : topology.voters()) {
            Optional<NodeState> state = evidence.state(voter);
            if (state.isEmpty()) {
                lines.add(voter + ": unreachable");
                continue;
            }
            NodeState.Receiver receiver = state.get().receiver();
            if (hidden(receiver)) {
                unread.add(voter);
                lines.add(voter + ": the monitor role cannot read its walreceiver status");
            } else if (!state.get().inRecovery() || receiver == null || !isReceiving(receiver)) {
                if (reconnecting.contains(voter)) {
                    lines.add(voter + ": reconnecting");
                } else if (answeredTooLate(evidence, voter)) {
                    lines.add(voter + ": responds too slowly to confirm that it is disconnected");
                } else {
                    cutOff.add(voter);
                    lines.add(voter + ": disconnected");
                }
            } else if (fromPrimary(spec, topology, voter, receiver)) {
                vouching.add(voter);
                lines.add(voter + ": streaming");
            } else {
                // An address that is not in the cluster file may be another name of the primary.
                Optional<String> other = upstreamNode(spec, receiver);
                other.ifPresent(o -> cutOff.add(voter));
                lines.add(
                        voter
                                + ": streams from "
                                + other.orElse(sender(receiver))
                                + ", not from "
                                + topology.primary());
            }
        }
        boolean starved = rules.stream().allMatch(rule -> rule.cannotAcknowledgeWithout(cutOff));
        return new VoterEvidence(cutOff, vouching, unread, starved, lines);
    }

    /**
     * Returns whether the voters with an unreadable status are decisive: if they were cut off, too
     * few voters would be left to acknowledge a commit.
     */
    boolean hasDecisiveUnreadable(Topology topology) {
        SortedSet<String> silent = new TreeSet<>(cutOff);
        silent.addAll(unread);
        return !starved
                && topology.rules().stream()
                        .allMatch(rule -> rule.cannotAcknowledgeWithout(silent));
    }

    boolean anyVouching() {
        return !vouching.isEmpty();
    }

    /**
     * Returns whether a voter's latest answer took so long that its content may have expired. Such
     * a voter may also be too slow to read the primary's messages.
     */
    private static boolean answeredTooLate(Evidence evidence, String voter) {
        return evidence.answer(voter)
                .filter(observation -> observation.answeredAfter(AgedObservation.MAX_AGE))
                .isPresent();
    }

    private static boolean hidden(NodeState.@Nullable Receiver receiver) {
        return receiver != null && receiver.status().equals(NodeState.HIDDEN);
    }

    static boolean isReceiving(NodeState.Receiver receiver) {
        return receiver.status().equals("streaming")
                && receiver.lastMessageAgeMillis() != null
                && receiver.lastMessageAgeMillis() <= CUT_OFF_AFTER.toMillis();
    }

    /**
     * Returns whether a walreceiver streams from the primary: from its declared address, or through
     * this epoch's slot, which only the primary has (I13).
     */
    private static boolean fromPrimary(
            ClusterSpec spec, Topology topology, String voter, NodeState.Receiver receiver) {
        return SlotNames.of(topology.epoch(), voter).equals(receiver.slot())
                || upstreamNode(spec, receiver).filter(topology.primary()::equals).isPresent();
    }

    private static String sender(NodeState.Receiver receiver) {
        return receiver.senderHost() == null
                ? "an address that the monitor role cannot read"
                : receiver.senderHost() + ":" + receiver.senderPort();
    }

    /** Returns the node in the cluster file whose address this walreceiver streams from. */
    private static Optional<String> upstreamNode(ClusterSpec spec, NodeState.Receiver receiver) {
        return spec.nodes().stream()
                .filter(node -> node.host().equals(receiver.senderHost()))
                .filter(node -> node.port() == receiver.senderPort())
                .map(ClusterSpec.Node::name)
                .findFirst();
    }
}

package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Reads;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.Lag;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the status table of nodes from the cluster file, the sealed topology and the
 * health-monitors' observations.
 */
public final class NodeLines {

    private final Map<String, NodeObservations> observations = new LinkedHashMap<>();
    private final @Nullable String primary;
    private final @Nullable NodeState primaryState;
    private final boolean primaryIsRecorded;

    /** The candidate of the open journal, or null if there is none. */
    private final Journal.@Nullable Candidate candidate;

    /**
     * Returns a row for each node of a cluster, in the order of its spec.
     *
     * @param spec the cluster's spec; null if it is unknown, as the topology may be
     * @param journal the open journal, if a failover or switchover is in progress
     */
    public static List<ClusterStatus.NodeLine> of(
            Collection<NodeObserved> seen,
            @Nullable ClusterSpec spec,
            @Nullable Topology topology,
            @Nullable Journal journal,
            Instant now) {
        String primary = topology == null ? null : topology.primary();
        boolean moving = topology != null && journal != null && journal.blocksClients(topology);
        Reads reads = spec == null ? Reads.DEFAULT : spec.reads();
        Journal.Candidate candidate =
                journal == null || journal.phase().terminal() ? null : journal.candidate();
        List<ClusterStatus.NodeLine> lines =
                new NodeLines(seen, spec, primary, candidate, now).lines(spec);
        ReadEndpointPolicy readPolicy = new ReadEndpointPolicy(lines, reads, moving);
        return lines.stream().map(line -> line.withoutReads(readPolicy.objection(line))).toList();
    }

    /**
     * Groups the observations by node.
     *
     * @param primary the topology's primary; null if etcd does not provide it, in which case the
     *     only writable node is used
     */
    private NodeLines(
            Collection<NodeObserved> seen,
            @Nullable ClusterSpec spec,
            @Nullable String primary,
            Journal.@Nullable Candidate candidate,
            Instant now) {
        this.candidate = candidate;
        Map<String, List<NodeObserved>> byNode = new TreeMap<>();
        if (spec != null) {
            spec.nodes()
                    .forEach(n ->
                            observations.put(n.name(), new NodeObservations(List.of(), 0, now)));
        }
        seen.forEach(o -> byNode.computeIfAbsent(o.node(), n -> new ArrayList<>()).add(o));
        long seeing = seen.stream().map(NodeObserved::vantage).distinct().count();
        int vantages = spec == null ? (int) seeing : spec.failover().vantages().size();
        for (String node : observations.keySet()) {
            byNode.computeIfAbsent(node, n -> new ArrayList<>());
        }
        byNode.forEach(
                (node, all) -> observations.put(node, new NodeObservations(all, vantages, now)));
        this.primaryIsRecorded = primary != null;
        this.primary = primary == null ? writable() : primary;
        this.primaryState =
                this.primary == null
                        ? null
                        : Optional.ofNullable(observations.get(this.primary))
                                .flatMap(NodeObservations::lastReportedState)
                                .orElse(null);
    }

    private List<ClusterStatus.NodeLine> lines(@Nullable ClusterSpec spec) {
        List<ClusterStatus.NodeLine> lines = new ArrayList<>();
        observations.forEach((node, observed) -> {
            ClusterSpec.Node declared = spec == null ? null : spec.node(node).orElse(null);
            lines.add(line(node, declared, observed, spec));
        });
        return lines;
    }

    private ClusterStatus.NodeLine line(
            String node,
            ClusterSpec.@Nullable Node declared,
            NodeObservations observed,
            @Nullable ClusterSpec spec) {
        boolean isPrimary = node.equals(primary);
        NodeState state = observed.responds() ? observed.lastReportedState().orElse(null) : null;
        boolean promoted = !isPrimary && isPromoted(node, state);
        return new ClusterStatus.NodeLine(
                node,
                declared == null ? "-" : declared.endpoint(),
                promoted ? NodeRole.NEW_PRIMARY : role(isPrimary, state),
                declared == null ? "-" : declared.region(),
                promoted
                        ? new NodeCondition(NodeCondition.Kind.WRITES_WAIT, " for a standby")
                        : observed.state(isPrimary),
                state == null ? null : state.timeline(),
                state == null || isPrimary ? null : lagBytes(node, state),
                state == null || isPrimary ? null : lagSeconds(state),
                state == null ? null : promised(state),
                state == null ? null : upstream(node, state, spec),
                null,
                state == null ? null : Lag.backlog(state));
    }

    /**
     * Returns a standby's upstream node, found by the address that the standby reports or else by
     * the primary's WAL senders.
     */
    private @Nullable String upstream(String node, NodeState state, @Nullable ClusterSpec spec) {
        NodeState.Receiver receiver = state.receiver();
        if (!state.inRecovery() || receiver == null) {
            return null;
        }
        Stream<ClusterSpec.Node> declared = spec == null ? Stream.of() : spec.allNodes().stream();
        return declared.filter(other -> other.host().equals(receiver.senderHost()))
                .filter(other -> other.port() == receiver.senderPort())
                .map(ClusterSpec.Node::name)
                .findFirst()
                .orElseGet(() -> isFed(node) ? primary : null);
    }

    /** A candidate that is writable on the old timeline was killed in mid-promotion [T10]. */
    private boolean isPromoted(String node, @Nullable NodeState state) {
        return candidate != null
                && candidate.node().equals(node)
                && state != null
                && !state.inRecovery()
                && state.timeline() > candidate.fork().timeline();
    }

    private boolean isFed(String standby) {
        NodeState from = primaryState;
        return from != null
                && from.senders().stream()
                        .anyMatch(s -> s.name().equals(standby) && s.state().equals("streaming"));
    }

    private NodeRole role(boolean isPrimary, @Nullable NodeState state) {
        if (isPrimary) {
            return state != null && state.inRecovery()
                    ? NodeRole.PRIMARY_IN_RECOVERY
                    : NodeRole.PRIMARY;
        }
        if (state == null && !primaryIsRecorded) {
            return NodeRole.UNKNOWN;
        }
        return state != null && !state.inRecovery() ? NodeRole.OLD_PRIMARY : NodeRole.STANDBY;
    }

    private @Nullable Long lagBytes(String node, NodeState state) {
        NodeState from = primaryState;
        if (from == null || !state.inRecovery()) {
            return null;
        }
        for (NodeState.Sender sender : from.senders()) {
            if (sender.name().equals(node)) {
                return sender.lagBytes();
            }
        }
        String end = from.writeLsn();
        String received = state.receiveLsn() == null ? state.replayLsn() : state.receiveLsn();
        return end == null || received == null
                ? null
                : Math.max(0, Lsn.parse(end).bytes() - Lsn.parse(received).bytes());
    }

    /**
     * Returns how much older a standby's newest heartbeat is than the primary's, so that the lag
     * does not grow while the primary accepts no writes. If the primary reports nothing, the
     * heartbeat's age is used as an upper bound.
     */
    private @Nullable Double lagSeconds(NodeState state) {
        Double age = state.lagSeconds();
        NodeState from = primaryState;
        if (age == null || from == null) {
            return age;
        }
        return state.heartbeats().entrySet().stream()
                .filter(own -> from.heartbeats().containsKey(own.getKey()))
                .map(own -> Duration.between(own.getValue(), from.heartbeats().get(own.getKey())))
                .map(gap -> Math.max(0, gap.toMillis() / 1000.0))
                .reduce(age, Math::min);
    }

    private static @Nullable Long promised(NodeState state) {
        try {
            return Promise.parse(state.promised()).epoch().number();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private @Nullable String writable() {
        List<String> writable =
                observations.entrySet().stream()
                        .filter(e -> e.getValue().responds())
                        .filter(e ->
                                e.getValue()
                                        .lastReportedState()
                                        .filter(s -> !s.inRecovery() && !s.readOnly())
                                        .isPresent())
                        .map(Map.Entry::getKey)
                        .toList();
        return writable.size() == 1 ? writable.getFirst() : null;
    }
}

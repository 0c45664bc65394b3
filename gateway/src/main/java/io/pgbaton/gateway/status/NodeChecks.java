package io.pgbaton.gateway.status;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.ClusterStatus.NodeLine;
import io.pgbaton.operations.status.NodeCondition.Kind;
import io.pgbaton.operations.status.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides the health checks that load balancers use in place of Patroni's
 * (docs/install/load-balancers.md). Each check returns why it fails, or empty if it passes.
 * Performs no I/O.
 *
 * @param states the latest state that each node has reported, by node name
 * @param primaryIsChanging whether a failover or switchover has begun to replace the primary
 */
public record NodeChecks(
        List<NodeLine> nodes, Map<String, NodeState> states, boolean primaryIsChanging) {
    private static final Set<Kind> FAILED = Set.of(Kind.DOWN, Kind.SILENT, Kind.RESTARTING);

    public static NodeChecks of(ClusterStatus status, Map<String, NodeState> states) {
        Journal journal = status.journal();
        Topology topology = status.topology();
        return new NodeChecks(
                status.nodes(),
                states,
                journal != null && (topology == null || journal.blocksClients(topology)));
    }

    /** Checks that PostgreSQL is running, in any role. */
    public Optional<String> health(NodeLine node) {
        return node.timeline() == null ? failedState(node) : Optional.empty();
    }

    /**
     * Checks that the node is the primary. A primary whose commits wait for a standby passes,
     * because closing its sessions would leave the outcome of those commits unknown.
     */
    public Optional<String> primary(NodeLine node) {
        if (node.role() != NodeRole.PRIMARY) {
            return wrongRole(node);
        }
        if (primaryIsChanging) {
            return Optional.of("a failover or switchover is in progress");
        }
        Kind kind = node.state().kind();
        return kind == Kind.WRITABLE || kind == Kind.WRITES_WAIT
                ? Optional.empty()
                : failedState(node);
    }

    /**
     * Checks that the node is a running standby. It need not be streaming, so reads continue during
     * a failover.
     *
     * @param maxLag the limit on the replay lag in bytes, if any
     */
    public Optional<String> replica(NodeLine node, OptionalLong maxLag) {
        if (node.role() != NodeRole.STANDBY) {
            return wrongRole(node);
        }
        Optional<String> unhealthy = health(node);
        if (unhealthy.isPresent() || maxLag.isEmpty()) {
            return unhealthy;
        }
        OptionalLong lag = replayLag(node);
        if (lag.isEmpty()) {
            return Optional.of("the replay lag of " + node.node() + " is unknown");
        }
        return lag.getAsLong() <= maxLag.getAsLong()
                ? Optional.empty()
                : Optional.of(
                        "the replay lag of %s is %d bytes; at most %d are allowed"
                                .formatted(node.node(), lag.getAsLong(), maxLag.getAsLong()));
    }

    /** Checks that the node passes either {@link #primary} or {@link #replica}. */
    public Optional<String> readOnly(NodeLine node, OptionalLong maxLag) {
        return node.role() == NodeRole.PRIMARY ? primary(node) : replica(node, maxLag);
    }

    /**
     * Adds the WAL that a standby has not received to the WAL that it has not replayed. Comparing
     * its position with the primary's instead would count the time between two probes as lag. If
     * the primary has failed, the most advanced standby takes its place.
     */
    private OptionalLong replayLag(NodeLine node) {
        NodeState state = states.get(node.node());
        if (state == null || state.replayLsn() == null) {
            return OptionalLong.empty();
        }
        long replayed = position(state.replayLsn());
        Long notReceived = node.lagBytes();
        if (notReceived != null) {
            return OptionalLong.of(notReceived + received(state) - replayed);
        }
        boolean primaryFailed =
                nodes.stream()
                        .anyMatch(other ->
                                other.role() == NodeRole.PRIMARY_IN_RECOVERY
                                        || (other.role() == NodeRole.PRIMARY
                                                && FAILED.contains(other.state().kind())));
        return primaryFailed
                ? states.values().stream()
                        .filter(NodeState::inRecovery)
                        .mapToLong(other -> received(other) - replayed)
                        .max()
                : OptionalLong.empty();
    }

    private static long received(NodeState state) {
        return Math.max(position(state.receiveLsn()), position(state.replayLsn()));
    }

    private static long position(@Nullable String lsn) {
        return lsn == null ? 0 : Lsn.parse(lsn).bytes();
    }

    private static Optional<String> wrongRole(NodeLine node) {
        return Optional.of(
                "the role of %s is: %s"
                        .formatted(
                                node.node(),
                                node.role() == NodeRole.UNKNOWN ? "unknown" : node.role()));
    }

    private static Optional<String> failedState(NodeLine node) {
        return Optional.of("the state of %s is: %s".formatted(node.node(), node.state()));
    }
}

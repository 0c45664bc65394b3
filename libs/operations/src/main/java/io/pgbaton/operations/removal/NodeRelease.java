package io.pgbaton.operations.removal;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.RemovalMarker;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.IdentifyingDialer;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.node.StepGuard;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Checks the nodes of a streaming cluster, and writes the {@link RemovalMarker} to each. */
final class NodeRelease {

    /** Only the decider advances these slots, so without it they would retain WAL forever. */
    private static final String DROP_RETENTION_SLOTS =
            "select pg_drop_replication_slot(slot_name) from pg_replication_slots where not active and (starts_with(slot_name, %s) or slot_name = %s)"
                    .formatted(Sql.literal(SlotNames.DELAYED), Sql.literal(SlotNames.ARCHIVE));

    private final ClusterSpec spec;
    private final Topology topology;
    private final NodeDialer dialer;

    NodeRelease(
            NodeDialer dialer, ClusterSnapshot snapshot, ClusterSpec declared, Topology topology) {
        KnownServers servers =
                KnownServers.of(
                        declared, snapshot.value(Key.identities(snapshot.cluster())), topology);
        this.spec = servers == null ? declared : servers.effective();
        this.topology = topology;
        this.dialer = new IdentifyingDialer(dialer, () -> servers);
    }

    /** Returns the names of the nodes. */
    List<String> nodes() {
        return spec.nodes().stream().map(ClusterSpec.Node::name).toList();
    }

    /** Returns why nodes cannot be released now; empty if all can. */
    List<String> blockers() {
        return spec.nodes().stream().flatMap(node -> objection(node).stream()).distinct().toList();
    }

    private Optional<String> objection(ClusterSpec.Node node) {
        try {
            return NodeReport.read(dialer, spec, node).objection(topology, spec.backup() != null);
        } catch (NodeException e) {
            return Optional.of(
                    "cannot query %s (%s); start it, or remove it from the cluster file"
                            .formatted(node.name(), e.getMessage()));
        }
    }

    /**
     * Releases every node, beginning with the primary. A node that fails does not keep the others
     * from being released.
     *
     * @param token the create revision of the decider's key, which the caller holds
     * @return one message for each node that was not released
     */
    List<String> releaseAll(long token, StepGuard guard) {
        Promise promise = new Promise(topology.epoch(), token);
        return spec.nodes().stream()
                .sorted(Comparator.comparing(node -> !node.name().equals(topology.primary())))
                .flatMap(node -> release(node, promise, guard).stream())
                .toList();
    }

    private Optional<String> release(ClusterSpec.Node node, Promise promise, StepGuard guard) {
        boolean primary = node.name().equals(topology.primary());
        try (ControlSession session =
                ControlSession.open(
                        dialer,
                        node.address(),
                        ControlSession.login(spec.credentials().control()),
                        promise,
                        guard,
                        NodeReport.TIMEOUT)) {
            if (session.execute("select pg_is_in_recovery()").isTrue() == primary) {
                return Optional.of(
                        node.name() + " is no longer " + (primary ? "the primary" : "a standby"));
            }
            session.execute(DROP_RETENTION_SLOTS);
            session.raisePromise();
            session.set(
                    RemovalMarker.SETTING,
                    new RemovalMarker(node.name(), primary, promise).setting());
            return Optional.empty();
        } catch (NodeException | HigherPromiseException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}

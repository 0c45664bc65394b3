package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.NodeDialer;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The connection checks that must run before a changed file of an adopted streaming cluster is
 * stored.
 */
public final class ChangedServers {

    private final ClusterSnapshot snapshot;
    private final KnownServers knownServers;
    private final Trust trust;
    private final List<ClusterSpec.Node> nodes;
    private final AccessCheck access;

    ChangedServers(
            ClusterSnapshot snapshot, ClusterSpec before, KnownServers knownServers, Trust trust) {
        this.snapshot = snapshot;
        this.knownServers = knownServers;
        this.trust = trust;
        this.nodes = ServerCheck.nodesToCheck(before, knownServers, trust);
        String primary = knownServers.topology().primary();
        this.access =
                new AccessCheck(
                        before,
                        knownServers.declared(),
                        knownServers.effective().nodes().stream()
                                .sorted(Comparator.comparing(node -> !node.name().equals(primary)))
                                .map(ClusterSpec.Node::address)
                                .toList());
    }

    boolean isEmpty() {
        return nodes.isEmpty() && !access.isNeeded();
    }

    /**
     * Contacts the servers; changes nothing.
     *
     * @param sleep waits for the given number of milliseconds
     */
    public ServerReport check(NodeDialer dialer, LongConsumer sleep) {
        return access.run(
                dialer, new ServerCheck(dialer, sleep, snapshot, knownServers, trust).run(nodes));
    }
}

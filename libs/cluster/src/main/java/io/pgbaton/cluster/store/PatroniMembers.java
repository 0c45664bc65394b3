package io.pgbaton.cluster.store;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;

/**
 * The nodes of a Patroni cluster, as read from Patroni's member keys. A member that has disappeared
 * stays in the list, so that it is shown as down.
 */
public record PatroniMembers(List<ClusterSpec.Node> nodes) {

    public PatroniMembers {
        nodes = List.copyOf(nodes);
    }
}

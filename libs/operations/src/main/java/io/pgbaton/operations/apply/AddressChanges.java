package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Hosts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the address changes in a new cluster file. A node may not take over the address of another
 * node that remains in the file: until the servers had moved too, the decider would mistake the
 * primary for a stray node and fence it. Performs no I/O.
 */
final class AddressChanges {

    private AddressChanges() {}

    /** Returns one line for each node that would take over another node's address. */
    static List<String> objections(ClusterSpec before, ClusterSpec next) {
        Map<String, String> owners = new HashMap<>();
        before.nodes()
                .forEach(
                        node -> owners.put(Hosts.normalizedEndpoint(node.endpoint()), node.name()));
        return next.nodes().stream()
                .filter(node -> taken(owners, node, next))
                .map(node ->
                        "%s would move to %s, which is currently the address of %s; move one node at a time, and"
                                        .formatted(
                                                node.name(),
                                                node.endpoint(),
                                                owners.get(
                                                        Hosts.normalizedEndpoint(node.endpoint())))
                                + " apply the file after each move")
                .toList();
    }

    private static boolean taken(
            Map<String, String> owners, ClusterSpec.Node node, ClusterSpec next) {
        String owner = owners.get(Hosts.normalizedEndpoint(node.endpoint()));
        return owner != null && !owner.equals(node.name()) && next.node(owner).isPresent();
    }
}

package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.Marker;
import java.util.Set;

/**
 * The records about its cluster that a node stores itself, independently of etcd.
 *
 * @param newest the node's newest epoch marker
 * @param named the standbys in the node's loaded {@code synchronous_standby_names}
 */
public record NodeRecords(NodeFacts facts, Marker newest, Set<String> named) {

    public NodeRecords {
        named = Set.copyOf(named);
    }
}

package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Topology;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Marks a cluster whose Kubernetes resource was deleted, and whose volumes may still exist.
 *
 * @param topology the last topology, which is put back when the resource is created again; null if
 *     the cluster was never adopted
 */
public record SuspendedCluster(Instant at, @Nullable Topology topology) {

    public static Key<SuspendedCluster> key(String cluster) {
        return new Key<>(Key.clusterPrefix(cluster) + "suspended", SuspendedCluster.class);
    }
}

package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A pool's definition in the cluster file, together with its cluster. The pool's worker is
 * recreated when this value changes.
 *
 * @param nodes the nodes behind a pgpool; empty for PgBouncer, which is configured with one node at
 *     a time
 * @param reader the role that queries the nodes through a pgpool; null for PgBouncer
 */
public record PoolIdentity(
        String cluster,
        ClusterSpec.Pool spec,
        List<ClusterSpec.Node> nodes,
        ClusterSpec.@Nullable Role reader) {

    public PoolIdentity {
        nodes = List.copyOf(nodes);
    }

    /** Creates the identity of a PgBouncer. */
    public PoolIdentity(String cluster, ClusterSpec.Pool spec) {
        this(cluster, spec, List.of(), null);
    }

    /** Returns the identity of a pool that is defined in the given cluster file. */
    static PoolIdentity of(ClusterSpec cluster, ClusterSpec.Pool pool) {
        return switch (pool.type()) {
            case PGBOUNCER -> new PoolIdentity(cluster.name(), pool);
            case PGPOOL ->
                    new PoolIdentity(
                            cluster.name(), pool, cluster.nodes(), cluster.credentials().monitor());
        };
    }

    public String pool() {
        return spec.name();
    }

    @Override
    public String toString() {
        return "cluster=" + cluster + " pool=" + spec.name();
    }
}

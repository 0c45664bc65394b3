package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.adoption.AdoptionPlan;
import org.jspecify.annotations.Nullable;

/**
 * Previews the changes that adopting a new cluster would make on its nodes, without making them.
 */
public interface AdoptionPreview {

    /**
     * Queries the nodes and returns the adoption plan.
     *
     * @param lost the highest epoch recorded in etcd, if etcd has lost later ones; null for a new
     *     cluster
     * @throws io.pgbaton.cluster.spec.UnusablePasswordFile if the control role's password cannot be
     *     read on this host
     */
    AdoptionPlan plan(ClusterSpec spec, @Nullable Epoch lost);
}

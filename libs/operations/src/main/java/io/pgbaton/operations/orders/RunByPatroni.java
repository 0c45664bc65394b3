package io.pgbaton.operations.orders;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Store;

/** Refuses operations that Patroni performs itself in the clusters that it manages. */
public final class RunByPatroni {

    private RunByPatroni() {}

    /**
     * Throws if the stored cluster file has {@code engine: patroni}.
     *
     * @param instead the command to use with Patroni
     * @throws OrderTrouble if Patroni manages the cluster
     */
    static void refuse(Store store, String cluster, String instead) {
        // If the file cannot be parsed, leave the decision to the service that handles the
        // request.
        DeclaredFile.of(store, cluster).readable().ifPresent(spec -> refuse(spec, instead));
    }

    /**
     * Throws if the spec has {@code engine: patroni}.
     *
     * @param instead the command to use with Patroni
     * @throws OrderTrouble if Patroni manages the cluster
     */
    public static void refuse(ClusterSpec spec, String instead) {
        if (spec.engine() == ClusterSpec.Engine.PATRONI) {
            throw new OrderTrouble(
                    "%s is managed by Patroni, which performs this operation itself; use %s"
                            .formatted(spec.name(), instead));
        }
    }
}

package io.pgbaton.operations.requests;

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
     * @throws RequestFailedException if Patroni manages the cluster
     */
    static void refuseIfPatroni(Store store, String cluster, String instead) {
        // If the file cannot be parsed, leave the decision to the service that handles the
        // request.
        DeclaredFile.of(store, cluster)
                .readIfParsable()
                .ifPresent(spec -> refuseIfPatroni(spec, instead));
    }

    /**
     * Throws if the spec has {@code engine: patroni}.
     *
     * @param instead the command to use with Patroni
     * @throws RequestFailedException if Patroni manages the cluster
     */
    public static void refuseIfPatroni(ClusterSpec spec, String instead) {
        if (spec.engine() == ClusterSpec.Engine.PATRONI) {
            throw RequestFailedException.invalid(
                    "%s is managed by Patroni, which performs this operation itself; use %s"
                            .formatted(spec.name(), instead));
        }
    }
}

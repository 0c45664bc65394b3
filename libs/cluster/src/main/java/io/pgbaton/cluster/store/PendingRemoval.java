package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Topology;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An unfinished {@code pgbaton cluster remove}. Holds the values that the command has already
 * deleted and needs in order to continue.
 *
 * @param file the cluster file
 * @param topology the last topology; null until its key is deleted, or if there was none
 */
public record PendingRemoval(
        String author, String reason, Instant at, StoredSpec file, @Nullable Topology topology) {

    /** Returns the key of a cluster's unfinished removal. */
    public static Key<PendingRemoval> key(String cluster) {
        return new Key<>(Key.clusterPrefix(cluster) + "removal", PendingRemoval.class);
    }

    /** Returns a copy of this record with the last topology. */
    public PendingRemoval withTopology(Topology last) {
        return new PendingRemoval(author, reason, at, file, last);
    }
}

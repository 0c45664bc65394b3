package io.pgbaton.operator.status;

import io.pgbaton.operations.status.ClusterStatus;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the status of a resource is derived from.
 *
 * @param cluster what {@code pgbaton status} would show; null if etcd is unavailable or the cluster
 *     is not declared
 * @param version the major version that serves clients; null if it is unknown
 * @param importing why the data is incomplete; null unless an import is pending
 * @param unavailable why {@code cluster} is null
 * @param placement why the loss of the primary's host or zone may prevent a failover; null if it
 *     would not
 */
public record Observation(
        Finding accepted,
        PodGroup nodes,
        PodGroup pools,
        @Nullable ClusterStatus cluster,
        @Nullable Integer version,
        @Nullable Finding importing,
        Finding unavailable,
        Finding progressing,
        Finding configured,
        @Nullable Finding placement,
        BackupStatus backups) {

    /** Returns the observation of a cluster whose state cannot be read. */
    public static Observation unknown(
            Finding accepted, PodGroup nodes, PodGroup pools, Finding why) {
        return new Observation(
                accepted,
                nodes,
                pools,
                null,
                null,
                null,
                why,
                why,
                why,
                null,
                new BackupStatus(why, "unknown"));
    }
}

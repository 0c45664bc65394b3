package io.pgbaton.operator.status;

import io.pgbaton.operations.status.ClusterStatus;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the status of a resource is derived from.
 *
 * @param cluster what {@code pgbaton status} would show; null if etcd is unavailable or the cluster
 *     is not declared
 * @param unavailable why {@code cluster} is null
 */
public record Observation(
        Finding accepted,
        PodGroup nodes,
        PodGroup pools,
        @Nullable ClusterStatus cluster,
        Finding unavailable,
        Finding progressing,
        Finding configured,
        BackupStatus backups) {

    /** Returns the observation of a cluster whose state cannot be read. */
    public static Observation unknown(
            Finding accepted, PodGroup nodes, PodGroup pools, Finding why) {
        return new Observation(
                accepted, nodes, pools, null, why, why, why, new BackupStatus(why, "unknown"));
    }
}

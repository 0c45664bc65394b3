package io.pgbaton.node;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code node prepare}.
 *
 * @param data the data directory, as the operator wrote it
 * @param bin the directory of PostgreSQL's programs; null to find them on the PATH
 * @param reclone whether the operator allows the node's data to be replaced with a base backup
 * @param discard whether to skip saving a copy of data that the other site lacks
 */
public record PrepareOptions(
        String node, Path data, @Nullable Path bin, boolean reclone, boolean discard) {

    /** Returns a new instance, because each tracks the progress of its own base backup. */
    PostgresTools newBinaries() {
        return new PostgresTools(bin);
    }

    /** Returns whether the operator or the cluster file allows the node to be re-cloned. */
    boolean mayReclone(ClusterSpec spec) {
        return reclone || spec.rejoin().reclone() == ClusterSpec.Reclone.AUTOMATIC;
    }
}

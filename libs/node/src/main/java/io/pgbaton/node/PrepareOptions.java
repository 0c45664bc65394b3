package io.pgbaton.node;

import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.rejoin.Preparation;
import io.pgbaton.operations.rejoin.ReclonePolicy;
import java.nio.file.Path;
import java.util.Optional;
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

    /**
     * Returns why a base backup must not replace the node's data, or empty if it may.
     *
     * @param current the directory in which the data is now
     */
    Optional<String> recloneObjection(
            ClusterSpec spec,
            Preparation.EtcdState known,
            SiteRecord.@Nullable BranchPoint left,
            Path current) {
        return reclone
                ? Optional.empty()
                : new ReclonePolicy(spec, known.epochs())
                        .objection(
                                node,
                                left,
                                () ->
                                        newBinaries()
                                                .tryReadControlFile(current)
                                                .map(ControlFile::timeline)
                                                .orElse(0));
    }
}

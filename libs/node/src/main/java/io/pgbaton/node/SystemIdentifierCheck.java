package io.pgbaton.node;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks that a node's data has the same system identifier as the primary that it is to follow. */
record SystemIdentifierCheck(PostgresTools tools) {

    /**
     * Accepts a missing data directory, and one whose system identifier matches the source's or
     * cannot be compared.
     *
     * @throws PreparationException if the data belongs to another database cluster, which a base
     *     backup would destroy
     */
    void check(String node, Path data, ClusterSpec.Node source, ClusterSpec spec) {
        if (!Files.exists(data.resolve("global/pg_control"))) {
            return;
        }
        String wanted = tools.systemIdentifier(source, spec).orElse("");
        if (wanted.isEmpty()) {
            return;
        }
        String own = tools.tryReadControlFile(data).map(ControlFile::system).orElse(wanted);
        if (!own.equals(wanted)) {
            throw new PreparationException(
                    "%s belongs to a different database cluster (system identifier %s) than %s (%s), and was not changed; move it elsewhere, or replace it with --reclone"
                            .formatted(data, own, source.name(), wanted));
        }
    }
}

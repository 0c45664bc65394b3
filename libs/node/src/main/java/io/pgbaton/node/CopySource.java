package io.pgbaton.node;

import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.ServerFactsQuery;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the server which a node is about to be rewound to or cloned from is the identified
 * one (docs/design/failover.md, I16).
 */
final class CopySource {

    private CopySource() {}

    /**
     * Returns why the server at the source's address must not be copied, or empty if it may be.
     *
     * @param known the identified servers; null if servers are not identified
     */
    static Optional<String> objection(
            @Nullable KnownServers known, String source, PostgresTools tools) {
        if (known == null) {
            return Optional.empty();
        }
        ClusterSpec spec = known.effective();
        ClusterSpec.Node node = spec.nodeOrThrow(source);
        // psql does not report the address that it connected to.
        ServerInstance recorded = known.server(source);
        String peer = recorded == null ? "" : recorded.peer();
        return tools.select(ServerFactsQuery.SQL, node, spec)
                .map(row ->
                        known.rejectionReason(
                                source,
                                ServerFactsQuery.parse(
                                        List.of(row.strip().split("\\|", -1)), peer)))
                .orElse(Optional.of("it does not respond"))
                .map(why ->
                        "the server at %s is not identified as %s: %s"
                                .formatted(node.endpoint(), source, why));
    }
}

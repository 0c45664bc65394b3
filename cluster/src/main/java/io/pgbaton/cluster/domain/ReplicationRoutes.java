package io.pgbaton.cluster.domain;

import org.jspecify.annotations.Nullable;

/** The numeric addresses at which nodes reach each other, so that standbys need no DNS answer. */
@FunctionalInterface
public interface ReplicationRoutes {
    /** Every node resolves host names itself. */
    ReplicationRoutes NONE = (_, _) -> null;

    /** Returns the source node's {@code hostaddr} for the target node; null if it has none. */
    @Nullable String address(String source, String target);
}

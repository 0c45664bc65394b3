package io.pgbaton.cluster.domain;

import org.jspecify.annotations.Nullable;

/** The numeric addresses at which nodes reach each other, so that standbys do not depend on DNS. */
@FunctionalInterface
public interface ReplicationRoutes {
    /** No routes: every node resolves host names itself. */
    ReplicationRoutes NONE = (_, _) -> null;

    /** Returns the source node's {@code hostaddr} for the target node; null if it has none. */
    @Nullable String address(String source, String target);
}

package io.pgbaton.pools.domain;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The observed state of a PgBouncer.
 *
 * @param fragment the content of the include file, or empty if there is no file
 * @param databases the databases, by name
 * @param servers the server connections, or an empty list if they were not queried
 * @param targetAddresses the numeric addresses of the target's host, or an empty set if the name
 *     does not resolve
 */
public record PgBouncerSnapshot(
        String fragment,
        Map<String, DatabaseState> databases,
        List<ServerConnection> servers,
        Set<String> targetAddresses) {

    public PgBouncerSnapshot {
        databases = Map.copyOf(databases);
        servers = List.copyOf(servers);
        targetAddresses = Set.copyOf(targetAddresses);
    }
}

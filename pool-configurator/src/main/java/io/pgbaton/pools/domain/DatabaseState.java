package io.pgbaton.pools.domain;

import io.pgbaton.cluster.access.ServerAddress;

/**
 * A row of PgBouncer's {@code SHOW DATABASES}: the address for new server connections, and whether
 * the database is paused.
 */
public record DatabaseState(String name, String host, int port, boolean paused) {

    /** Returns whether new server connections go to the target. */
    public boolean routesTo(Target target) {
        return host.equals(target.host()) && port == target.port();
    }

    /** Returns the server address as {@code host:port}. */
    public String endpoint() {
        return ServerAddress.endpoint(host, port);
    }
}

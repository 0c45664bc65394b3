package io.pgbaton.pools.domain;

/**
 * A row of PgBouncer's {@code SHOW SERVERS}.
 *
 * @param address the numeric address of the server
 * @param closing whether PgBouncer will close the connection on release, instead of giving it to
 *     another client
 * @param link the identifier of the client that uses the connection, or empty if there is none
 */
public record ServerConnection(
        String database, String address, int port, boolean closing, String link) {

    /** Returns whether a client is currently using this connection. */
    public boolean inUse() {
        return !link.isEmpty();
    }
}

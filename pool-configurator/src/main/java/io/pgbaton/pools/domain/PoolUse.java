package io.pgbaton.pools.domain;

/**
 * A row of PgBouncer's {@code SHOW POOLS}, for one database and user.
 *
 * @param waiting the number of clients that wait for a server connection
 * @param active the number of server connections that a client is using
 * @param spare the number of other server connections that have logged in
 * @param loggingIn the number of server connections that are still logging in
 */
public record PoolUse(String database, int waiting, int active, int spare, int loggingIn) {
    /** Returns whether clients wait, and no server connection has logged in. */
    public boolean starved() {
        return waiting > 0 && !connected();
    }

    /** Returns whether a server connection has logged in. */
    public boolean connected() {
        return active + spare > 0;
    }
}

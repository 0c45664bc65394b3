package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.DatabaseState;
import io.pgbaton.pools.domain.PoolUse;
import io.pgbaton.pools.domain.ServerConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A PgBouncer's admin console. Calls block, each with a timeout. Used by a single thread. */
public interface Console extends AutoCloseable {

    /** Returns PgBouncer's databases, by name. */
    Map<String, DatabaseState> databases() throws ConsoleFailure;

    /** Returns the connection counts of each pool, one per database and user. */
    List<PoolUse> pools() throws ConsoleFailure;

    /** Closes a database's server connections as they are released; clients stay connected. */
    void reconnect(String database) throws ConsoleFailure;

    /** Returns PgBouncer's open server connections. */
    List<ServerConnection> servers() throws ConsoleFailure;

    /**
     * Pauses the given databases in parallel, on dedicated connections, so that their clients are
     * queued. A pause takes effect immediately, even while it still waits for running transactions.
     *
     * @param wait the maximum time to wait for PgBouncer's responses
     */
    void pause(List<String> databases, Duration wait) throws ConsoleFailure;

    /**
     * Returns whether the latest pause of each given database has completed: its clients are
     * queued, and no transaction is running.
     */
    boolean isDrained(List<String> databases);

    /**
     * Returns whether an operator has paused or suspended all of PgBouncer. Individual databases
     * then cannot be paused, and do not need to be.
     */
    boolean isGloballyPaused() throws ConsoleFailure;

    /**
     * Makes PgBouncer reload its configuration files. The caller must check whether the new
     * settings took effect.
     */
    void reload() throws ConsoleFailure;

    /** Resumes a database, and abandons any pause of it that is still waiting. */
    void resume(String database) throws ConsoleFailure;

    /** Closes the given server connections, and disconnects the clients that use them. */
    void killConnections(String database, List<ServerConnection> servers) throws ConsoleFailure;

    /**
     * Keeps console connections open in the background, so that the next pause does not have to
     * connect. Returns immediately.
     */
    void keepConnected(List<String> databases);

    @Override
    void close();
}

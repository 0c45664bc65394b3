package io.pgbaton.events;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of one check of one connection pool by one health-monitor.
 *
 * @param reachable whether the pool's admin console responded
 * @param paused the cluster's databases that are paused in the pool
 * @param targets the {@code host:port} to which new server connections go, by database
 * @param serverAddresses the addresses of the currently open server connections
 * @param version the version string that the pool reports
 * @param detail the error message if the pool did not respond
 * @param remarks problems in the pool's configuration that fully or partly prevent pgbaton from
 *     managing it; null if there are none
 * @param logins the outcome of new connections through the pool to a server; null if unknown
 * @param queryWaitMillis how long the pool queues a client before disconnecting it (PgBouncer's
 *     {@code query_wait_timeout}); 0 for no limit; null if unknown
 * @param clients the application roles that use the pool; null if unknown
 * @param resetsSessions whether the pool resets a server connection before another client gets it;
 *     null if unknown
 */
public record PoolObserved(
        String cluster,
        String vantage,
        String pool,
        Instant at,
        boolean reachable,
        List<String> paused,
        Map<String, String> targets,
        List<String> serverAddresses,
        @Nullable String version,
        @Nullable String detail,
        @Nullable List<String> remarks,
        @Nullable Logins logins,
        @Nullable Long queryWaitMillis,
        @Nullable List<Client> clients,
        @Nullable Boolean resetsSessions)
        implements Event {

    /** Returns a copy of this observation with the given remarks. */
    public PoolObserved with(List<String> others) {
        return new PoolObserved(
                cluster,
                vantage,
                pool,
                at,
                reachable,
                paused,
                targets,
                serverAddresses,
                version,
                detail,
                others,
                logins,
                queryWaitMillis,
                clients,
                resetsSessions);
    }

    /** Returns a copy of this observation with the outcome of new connections through the pool. */
    public PoolObserved with(@Nullable Logins tried) {
        return new PoolObserved(
                cluster,
                vantage,
                pool,
                at,
                reachable,
                paused,
                targets,
                serverAddresses,
                version,
                detail,
                remarks,
                tried,
                queryWaitMillis,
                clients,
                resetsSessions);
    }

    /**
     * A sequence of consecutive new connections through the pool with the same outcome.
     *
     * @param outcome the outcome of the connections; {@code ANSWERED} if a server accepted them
     * @param ownOnly whether only the health-monitor's own role is known to be refused
     * @param ageMillis how long this outcome has persisted, by the monitor's monotonic clock
     * @param detail why the latest connection failed
     */
    public record Logins(
            ProbeOutcome outcome, boolean ownOnly, long ageMillis, @Nullable String detail) {}

    /**
     * A role that connects to one database through the pool.
     *
     * @param address the pool's local address in its latest server connection for this role and
     *     database; null if no such connection was seen
     * @param tls whether that connection was encrypted; null if none was seen
     */
    public record Client(
            String database, String user, @Nullable String address, @Nullable Boolean tls) {}

    @Override
    public String subject() {
        return pool;
    }
}

package io.pgbaton.events;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one health-monitor saw of one connection pool.
 *
 * @param reachable whether its admin console answered
 * @param paused databases of the spec that are paused
 * @param targets database to {@code host:port} that new server connections go to
 * @param serverAddresses addresses of the server connections that are open now
 * @param version what the pool calls itself
 * @param detail the error's text when it did not answer
 * @param remarks what of it is set so that pgbaton cannot lead it, or only by halves; null: nothing
 * @param logins how those fare who want a new connection through it to a server; null where that is
 *     not known
 * @param queryWaitMillis how long the pool lets a client queue before it disconnects it
 *     (PgBouncer's {@code query_wait_timeout}); 0: no limit; null: unknown
 * @param clients the application's roles that use the pool; null: unknown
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
        @Nullable List<Client> clients)
        implements Event {

    /** Without the pool's limit on queueing, and without its clients. */
    public PoolObserved(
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
            @Nullable Logins logins) {
        this(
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
                logins,
                null,
                null);
    }

    /** Without a word about new connections. */
    public PoolObserved(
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
            @Nullable List<String> remarks) {
        this(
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
                null);
    }

    /** Without remarks. */
    public PoolObserved(
            String cluster,
            String vantage,
            String pool,
            Instant at,
            boolean reachable,
            List<String> paused,
            Map<String, String> targets,
            List<String> serverAddresses,
            @Nullable String version,
            @Nullable String detail) {
        this(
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
                null);
    }

    /** This observation, with other remarks. */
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
                clients);
    }

    /** This observation, with how new connections through the pool fare. */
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
                clients);
    }

    /**
     * An unbroken run of new connections that ended alike.
     *
     * @param outcome how they ended; {@code ANSWERED}: a server let them in
     * @param ownOnly whether only the health-monitor's own role is known to be refused
     * @param ageMillis for how long, by the monitor's monotonic clock
     * @param detail why the newest one failed
     */
    public record Logins(
            ProbeOutcome outcome, boolean ownOnly, long ageMillis, @Nullable String detail) {}

    /**
     * A role whose sessions the pool carries to one database.
     *
     * @param address the pool's own address in its latest server connection for them; null: none
     *     was seen
     * @param tls whether that connection was encrypted; null: none was seen
     */
    public record Client(
            String database, String user, @Nullable String address, @Nullable Boolean tls) {}

    @Override
    public String subject() {
        return pool;
    }
}

package io.pgbaton.monitor.adapter.postgres;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Session;
import io.pgbaton.monitor.domain.HeartbeatResult;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Writes one vantage's heartbeat row. It uses a separate connection, so that a commit waiting for a
 * standby does not make a live primary appear silent.
 *
 * <p>After a timeout the connection is aborted, never canceled, because PostgreSQL reports a
 * canceled wait for synchronous replication as success. The server's backend then keeps waiting,
 * since it does not check its socket during that wait, and keeps the row locked. Each new
 * connection therefore first terminates the backends of earlier ones. Otherwise a cluster without
 * standbys would gain one backend every few seconds, until no connection is left.
 *
 * <p>The row is updated in place and needs no disk space, whereas a client's insert does. Some
 * heartbeats therefore also make the server write 1 MB to a temporary file, which is deleted
 * immediately and generates no WAL. On a full disk that fails with SQLSTATE 53100
 * (docs/design/decisions/0034).
 */
public final class HeartbeatWriter implements AutoCloseable {

    /**
     * The heartbeat's {@code lock_timeout}. Another session's lock on the table must not be
     * mistaken for a primary that cannot commit.
     */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(1);

    private static final String LOCKED = "55P03";
    private static final String DISK_FULL = "53100";

    private static final String SETTINGS =
            "select set_config('lock_timeout', '"
                    + LOCK_TIMEOUT.toMillis()
                    + "ms', false), set_config('work_mem', '64kB', false)"
                    // Ignore temporary tablespaces: a separate disk for them can be full without
                    // blocking any write.
                    + ", set_config('temp_tablespaces', '', false)";

    private static final String LEFTOVERS =
            """
            from pg_stat_activity \
            where application_name = current_setting('application_name') \
            and usename = current_user and pid <> pg_backend_pid()\
            """;

    private static final String TERMINATE_LEFTOVERS =
            "select count(pg_terminate_backend(pid)) " + LEFTOVERS;

    private static final String ANY_LEFTOVER = "select count(*) > 0 " + LEFTOVERS;

    private static final String SPACE_TEST =
            """
            with room as materialized \
            (select repeat(md5(i::text), 128) as filler from generate_series(1, 256) i) \
            select count(filler) from room\
            """;

    private final NodeDialer dialer;
    private final String vantage;
    private final Duration timeout;
    private @Nullable Session session;
    private @Nullable NodeAddress connected;
    private @Nullable Login loggedIn;

    /**
     * Creates a writer without connecting.
     *
     * @param timeout the timeout for connecting, and for each statement
     */
    public HeartbeatWriter(NodeDialer dialer, String vantage, Duration timeout) {
        this.dialer = dialer;
        this.vantage = vantage;
        this.timeout = timeout;
    }

    /**
     * Writes the heartbeat row, and waits for the commit.
     *
     * @param testSpace whether to test for free disk space afterwards
     */
    public HeartbeatResult write(
            NodeAddress to, Login login, Epoch epoch, Instant at, boolean testSpace) {
        boolean issued = false;
        try {
            Session open = open(to, login);
            issued = true;
            commit(open, upsert(epoch, at));
            return testSpace ? checkDiskSpace(open) : HeartbeatResult.COMMITTED;
        } catch (NodeException e) {
            if (e.kind() != Kind.SQL) {
                drop();
            }
            return HeartbeatResult.of(e, issued);
        }
    }

    private void commit(Session open, String upsert) throws NodeException {
        try {
            open.query(upsert, timeout);
        } catch (NodeException e) {
            if (LOCKED.equals(e.sqlState()) && open.query(ANY_LEFTOVER, timeout).isTrue()) {
                throw new NodeException(
                        Kind.SILENT,
                        null,
                        connected + ": an earlier heartbeat is still waiting to commit",
                        e);
            }
            throw e;
        }
    }

    private HeartbeatResult checkDiskSpace(Session open) throws NodeException {
        try {
            open.query(SPACE_TEST, timeout);
        } catch (NodeException e) {
            if (DISK_FULL.equals(e.sqlState())) {
                throw e;
            }
            // The commit succeeded, and a timeout or another error, such as a limit on temporary
            // files, does not mean a full disk.
            if (e.kind() != Kind.SQL) {
                drop();
            }
        }
        return HeartbeatResult.COMMITTED;
    }

    private Session open(NodeAddress to, Login login) throws NodeException {
        Session kept = session;
        if (kept != null && kept.isOpen() && to.equals(connected) && login.equals(loggedIn)) {
            return kept;
        }
        close();
        Session fresh = dialer.connect(to, login, timeout);
        session = fresh;
        connected = to;
        loggedIn = login;
        fresh.query(SETTINGS, timeout);
        fresh.query(TERMINATE_LEFTOVERS, timeout);
        return fresh;
    }

    private String upsert(Epoch epoch, Instant at) {
        return "insert into pgbaton.heartbeat (vantage, at, epoch) values ('%s', '%s', %d)"
                        .formatted(vantage.replace("'", "''"), at, epoch.number())
                + " on conflict (vantage) do update set at = excluded.at, epoch = excluded.epoch";
    }

    private void drop() {
        Session old = session;
        session = null;
        if (old != null) {
            old.abort();
        }
    }

    @Override
    public void close() {
        Session old = session;
        session = null;
        if (old != null) {
            old.close();
        }
    }
}

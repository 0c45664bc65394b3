package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.CommitGuard;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * A logical subscription whose commits do not wait for a standby, which is PostgreSQL's default, on
 * a server without the commit guard. It confirms changes to its publisher as soon as the primary
 * has flushed them, so the publisher does not send them again to a new primary that lacks them.
 *
 * @param name the subscription's name, as an SQL identifier
 * @param database its database, as an SQL identifier
 */
public record AsynchronousSubscription(String name, String database, boolean enabled) {

    /**
     * The catalog has the setting as it was typed. The subscriptions of a major upgrade are left
     * out, because they run only on the side that serves no clients.
     */
    private static final String QUERY =
            """
            select quote_ident(subname) as name, quote_ident(datname) as database, subenabled as enabled
              from pg_catalog.pg_subscription join pg_catalog.pg_database d on d.oid = subdbid
             where lower(subsynccommit) not in ('on', 'true', 'yes', '1', 'remote_apply')
               and subname !~ '^pgbaton_(upgrade|back)$'
             order by 2, 1\
            """;

    private static final String LIBRARIES = "show " + CommitGuard.PARAMETER;

    /** Returns such subscriptions of all databases of a server. */
    public static List<AsynchronousSubscription> read(Session session, Duration timeout)
            throws NodeException {
        Rows rows = session.query(QUERY, timeout);
        if (rows.isEmpty()
                || CommitGuard.isListedIn(
                        session.query(LIBRARIES, timeout).text(0, CommitGuard.PARAMETER))) {
            return List.of();
        }
        return IntStream.range(0, rows.size())
                .mapToObj(row ->
                        new AsynchronousSubscription(
                                printable(rows, row, "name"),
                                printable(rows, row, "database"),
                                rows.isTrue(row, "enabled")))
                .toList();
    }

    private static String printable(Rows rows, int row, String column) {
        return Objects.requireNonNull(rows.get(row, column)).replaceAll("\\p{Cntrl}", "?");
    }

    /** Returns a message that names the risk, and the statement that removes it. */
    public String message() {
        return "subscription %1$s can lose rows in a failover or switchover; in database %2$s, run: alter subscription %1$s set (synchronous_commit = on)"
                .formatted(name, database);
    }
}

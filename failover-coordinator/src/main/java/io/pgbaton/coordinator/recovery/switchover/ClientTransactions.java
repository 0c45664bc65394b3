package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.recovery.ServerProcesses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Queries and terminates the transactions that clients have open on a primary. Times are timestamps
 * from the primary's clock, in text form.
 */
public final class ClientTransactions {

    private static final int MAX_LISTED = 5;
    private static final String SUPERUSERS = "(select oid from pg_roles where rolsuper)";

    /** Runs a statement on the primary. */
    @FunctionalInterface
    public interface Query {
        Rows run(String sql) throws NodeException;
    }

    private final Query query;
    private final String clients;

    /**
     * Creates the view of one primary's client transactions.
     *
     * @param ownRoles pgbaton's own roles, whose sessions do not count as clients
     */
    public ClientTransactions(Query query, List<String> ownRoles) {
        this.query = query;
        this.clients = clientSessionsSql(ownRoles);
    }

    /** Returns the roles that pgbaton uses in a streaming cluster. */
    public static List<String> ownRoles(ClusterSpec spec) {
        return List.of(spec.credentials().control().user(), spec.credentials().monitor().user());
    }

    /** Returns the FROM and WHERE clauses that select the clients' sessions. */
    static String clientSessionsSql(List<String> ownRoles) {
        return " from "
                + ServerProcesses.ALL
                + " where backend_type = 'client backend'"
                + " and pid <> pg_backend_pid() and usesysid not in "
                + Sql.roles(ownRoles);
    }

    /** Returns the current time by the primary's clock. */
    public String now() throws NodeException {
        return query.run("select clock_timestamp()::text").singleText();
    }

    String ago(Duration span) throws NodeException {
        return query.run(
                        "select (clock_timestamp() - interval '%s ms')::text"
                                .formatted(span.toMillis()))
                .singleText();
    }

    /** Returns whether all transactions that had begun by the given time have ended. */
    public boolean haveEnded(String begunBy) throws NodeException {
        return query.run("select not exists (select" + running(begunBy) + ")").isTrue();
    }

    /**
     * Describes the oldest of the running transactions that had begun by the given time. Returns
     * empty if none is left.
     */
    public Optional<String> describe(String begunBy) throws NodeException {
        Rows rows =
                query.run(
                        "select pid, pg_get_userbyid(usesysid) as usename, application_name, state,"
                                + " round(extract(epoch from clock_timestamp() - xact_start)) as age"
                                + running(begunBy)
                                + " order by xact_start");
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        List<String> sessions = new ArrayList<>();
        for (int row = 0; row < Math.min(MAX_LISTED, rows.size()); row++) {
            sessions.add(
                    "pid %s, user %s, application '%s', %s for %s s"
                            .formatted(
                                    rows.get(row, "pid"),
                                    rows.get(row, "usename"),
                                    rows.get(row, "application_name"),
                                    rows.get(row, "state"),
                                    rows.get(row, "age")));
        }
        if (rows.size() > MAX_LISTED) {
            sessions.add("and " + (rows.size() - MAX_LISTED) + " more");
        }
        return Optional.of(String.join("; ", sessions));
    }

    /**
     * Returns the message for aborting a switchover because transactions that had begun by the
     * given time are still running.
     */
    public String blockingMessage(String begunBy) throws NodeException {
        return "a transaction is still running: " + describe(begunBy).orElse("it has just ended");
    }

    /**
     * Terminates the sessions whose transaction had begun by the given time, except those of
     * superusers, which the control role may not signal. Never cancels a query: a canceled wait for
     * a synchronous standby is reported to the client as a successful commit.
     */
    void terminate(String begunBy) throws NodeException {
        query.run(
                "select count(pg_terminate_backend(pid))"
                        + running(begunBy)
                        + " and usesysid not in "
                        + SUPERUSERS);
    }

    /** Returns whether a superuser has a running transaction that had begun by the given time. */
    boolean hasSuperuserTransaction(String begunBy) throws NodeException {
        return query.run(
                        "select exists (select"
                                + running(begunBy)
                                + " and usesysid in "
                                + SUPERUSERS
                                + ")")
                .isTrue();
    }

    /**
     * Terminates all client sessions, which is the only way for pgbaton to terminate a superuser's.
     */
    void terminateAll() throws NodeException {
        query.run("select pgbaton.terminate_clients()");
    }

    private String running(String begunBy) {
        return clients + " and xact_start <= " + Sql.literal(begunBy);
    }
}

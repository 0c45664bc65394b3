package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.recovery.AsyncStep;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Positions;
import io.pgbaton.coordinator.recovery.ServerProcesses;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Stops all writes on a live primary, in one locked session (I11), so that another node can take
 * over without data loss:
 *
 * <ol>
 *   <li>{@link #awaitOrDescribeBlockers} waits for the running transactions to end, and changes
 *       nothing.
 *   <li>{@link #prepare} raises the promise and writes a {@code synchronous_standby_names} that
 *       matches no standby, without reloading.
 *   <li>While the pools are paused, the wait is repeated for the transactions of directly connected
 *       clients.
 *   <li>{@link #haltAndAwaitCandidate} makes the primary read-only, reloads, and verifies that the
 *       postmaster and <em>every</em> walsender have loaded the new {@code
 *       synchronous_standby_names} [V8]. Each walsender uses the value that it has loaded itself,
 *       so one that lags would release a commit by the old quorum rule.
 *   <li>Clients that connected before that verification are terminated, and their exit is awaited.
 *   <li>One more WAL record is flushed, which also flushes all asynchronous commits.
 *   <li>The candidate must flush all of that WAL.
 * </ol>
 *
 * <p>Each walsender computes its {@code sync_priority} from the {@code synchronous_standby_names}
 * that it has loaded (PostgreSQL, walsender.c and syncrep.c, SyncRepInitConfig). The priority is 0
 * if its standby is not listed.
 */
public final class WriteHalt implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(WriteHalt.class);

    private static final String WALSENDERS_FENCED =
            "select not exists (select from "
                    + ServerProcesses.WALSENDERS
                    + " where sync_priority <> 0)";

    private final NodeAccess access;
    private final String primary;
    private final AsyncStep<ControlSession> opening;

    /**
     * Starts opening the locked session on another thread, so that the caller can do other work in
     * the meantime.
     */
    public WriteHalt(NodeAccess access, String primary) {
        this.access = access;
        this.primary = primary;
        this.opening = AsyncStep.start("control-" + primary, () -> access.openControl(primary));
    }

    /**
     * Waits for the transactions that are running now, and describes those that outlast the
     * deadline.
     */
    Optional<String> awaitOrDescribeBlockers(Deadline deadline)
            throws NodeException, SwitchoverAborted {
        List<Rows> first =
                opening.join()
                        .execute(
                                "select pg_is_in_recovery() as standby, clock_timestamp()::text as now",
                                "select not exists (select"
                                        + clientSessionsSql()
                                        + " and xact_start <= clock_timestamp())");
        Rows now = first.getFirst();
        if (now.isTrue(0, "standby")) {
            throw new SwitchoverAborted(primary + " is a standby");
        }
        String begunBy = now.text(0, "now");
        ClientTransactions transactions = transactions();
        return first.getLast().isTrue()
                        || deadline.poll().until(() -> transactions.haveEnded(begunBy))
                ? Optional.empty()
                : Optional.of(transactions.blockingMessage(begunBy));
    }

    /** Returns the clients' transactions, queried through the locked session. */
    ClientTransactions transactions() {
        return new ClientTransactions(this::execute, ClientTransactions.ownRoles(access.spec()));
    }

    /** Runs a statement in the locked session. */
    Rows execute(String sql) throws NodeException {
        return opening.join().execute(sql);
    }

    /**
     * Raises the promise and writes a {@code synchronous_standby_names} that matches no standby, in
     * advance, so that paused clients need not wait for these disk writes. The primary is
     * unaffected until the reload. The read-only setting must not be written yet: a client session
     * that was idle during the last reload reads the files at its next command [T12].
     */
    public void prepare() throws NodeException {
        ControlSession control = opening.join();
        control.raisePromise();
        control.set("synchronous_standby_names", names());
    }

    /**
     * Stops all writes on a prepared primary whose pools are paused, and waits until the candidate
     * has flushed all of its WAL.
     *
     * @param sealed the epoch in which the primary was sealed
     * @param held the standbys whose replication streams are terminated before the final position
     *     is read
     * @return the primary's flush position, which covers every acknowledged commit and which the
     *     new primary must have reached
     */
    Lsn haltAndAwaitCandidate(Epoch sealed, String candidate, Set<String> held, Deadline deadline)
            throws NodeException, SwitchoverAborted {
        terminateWalsenders(held, deadline);
        Lsn end = halt(sealed, deadline);
        String flushed =
                "select exists (select from "
                        + ServerProcesses.NAMED_WALSENDERS
                        + " where application_name = "
                        + Sql.literal(candidate)
                        + " and flush_lsn >= "
                        + Sql.literal(end.toString())
                        + "::pg_lsn)";
        if (!within(deadline, flushed)) {
            throw new SwitchoverAborted(
                    candidate + " has not flushed WAL up to " + end + " in time");
        }
        return end;
    }

    /**
     * Stops all writes on a prepared primary, without waiting for a candidate. Afterwards the
     * primary acknowledges no commits, and no client writes to it.
     *
     * @return the primary's flush position
     */
    public Lsn halt(Epoch sealed, Deadline deadline) throws NodeException, SwitchoverAborted {
        ControlSession control = opening.join();
        control.set("default_transaction_read_only", "on");
        control.reload();
        awaitFenceLoaded(deadline);
        terminateClients(control, deadline);
        return flush(control, sealed);
    }

    /**
     * Verifies that the postmaster and all walsenders have loaded the fencing value of {@code
     * synchronous_standby_names}. Seeing the value in this session shows that it takes effect, but
     * not that any other process has loaded it [T12]. The postmaster signals its children after it
     * has reloaded, so the walsenders are checked last.
     */
    private void awaitFenceLoaded(Deadline deadline) throws NodeException, SwitchoverAborted {
        String loaded =
                "select current_setting('synchronous_standby_names') = " + Sql.literal(names());
        if (!within(deadline, loaded)) {
            throw new SwitchoverAborted(
                    primary
                            + " was fenced, but did not load the new synchronous_standby_names in time");
        }
        access.awaitPostmaster(primary);
        if (!within(deadline, WALSENDERS_FENCED)) {
            throw new SwitchoverAborted(
                    primary
                            + " was fenced, but not every walsender loaded the new synchronous_standby_names in time");
        }
    }

    /**
     * Terminates the client sessions, and waits until they have exited. {@code
     * pgbaton.terminate_clients()} is used only if a superuser is connected: it can terminate
     * superusers' sessions, but also terminates those of the health-monitors, which would all
     * reconnect while clients are waiting.
     */
    private void terminateClients(ControlSession control, Deadline deadline)
            throws NodeException, SwitchoverAborted {
        Rows ended =
                control.execute(
                        "select clock_timestamp()::text, case when exists (select"
                                + clientSessionsSql()
                                + " and usesysid in (select oid from pg_roles where rolsuper))"
                                + " then pgbaton.terminate_clients()"
                                + " else (select count(pg_terminate_backend(pid))"
                                + clientSessionsSql()
                                + ") end");
        if ("0".equals(ended.values().getFirst().getLast())) {
            return;
        }
        String gone =
                "select not exists (select"
                        + clientSessionsSql()
                        + " and backend_start <= "
                        + Sql.literal(ended.singleText())
                        + ")";
        if (!within(deadline, gone)) {
            throw new SwitchoverAborted(
                    "the terminated client sessions on " + primary + " did not exit in time");
        }
    }

    /**
     * Terminates the walsenders of standbys that cannot be revoked because their replay is delayed
     * or paused. They would otherwise receive WAL that this server writes past the fork. Such a
     * standby may still stream under the name that it had before the adoption, so the walsenders of
     * all standbys except the other declared nodes are terminated. If this fails, {@code node
     * prepare} sets that WAL aside later.
     */
    void terminateWalsenders(Set<String> held, Deadline deadline) {
        if (held.isEmpty()) {
            return;
        }
        List<String> others =
                access.spec().allNodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> !held.contains(node))
                        .toList();
        try {
            Rows ended =
                    opening.join()
                            .execute(
                                    "select pid, pg_terminate_backend(pid) from pg_stat_replication join pg_stat_activity a using (pid, application_name)"
                                            + " where replay_lsn is not null and a.datid is null and application_name not in "
                                            + Sql.literals(others));
            for (List<@Nullable String> row : ended.values()) {
                within(
                        deadline,
                        "select not exists (select from pg_stat_get_activity("
                                + row.getFirst()
                                + "))");
            }
        } catch (NodeException e) {
            LOG.warnf(
                    "failed to terminate the walsenders of delayed or paused standbys nodes=%s cause=%s",
                    held, e.getMessage());
        }
    }

    /**
     * Flushes all earlier WAL by making a commit that waits for no standby, and returns the flush
     * position.
     */
    private static Lsn flush(ControlSession control, Epoch sealed) throws NodeException {
        List<Rows> written =
                control.execute(
                        "begin read write; set local synchronous_commit = local;"
                                + " update pgbaton.epoch set lsn = lsn where epoch = "
                                + sealed
                                + "; commit",
                        Positions.FLUSHED);
        return written.getLast().singleLsn();
    }

    /**
     * Commits one more row on a primary that is at a standstill, without waiting for any standby.
     */
    void writeLastCommit(String insert) throws NodeException {
        opening.join()
                .execute(
                        "begin read write; set local synchronous_commit = local; "
                                + insert
                                + "; commit");
    }

    private boolean within(Deadline deadline, String query) throws NodeException {
        ControlSession control = opening.join();
        return deadline.poll().until(() -> control.execute(query).isTrue());
    }

    /**
     * Returns the FROM and WHERE clauses that select all client sessions except pgbaton's own. The
     * health-monitors write nothing but their heartbeat.
     */
    private String clientSessionsSql() {
        return ClientTransactions.clientSessionsSql(ClientTransactions.ownRoles(access.spec()));
    }

    private String names() {
        return StandbyNames.fenced(access.promise().epoch()).value();
    }

    /** Closes the session, without undoing any change on the primary. */
    @Override
    public void close() {
        opening.close();
    }
}

package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Sql;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Brings a living primary to a standstill, in one locked session (I11), so that another can take
 * over all that it has:
 *
 * <ol>
 *   <li>{@link #awaitTransactions}, a look only: those that run now end;
 *   <li>{@link #prepare}: promise and names that nobody has, in its files and not loaded;
 *   <li>the same look once more, while the pools are paused: those of clients that are connected
 *       directly end;
 *   <li>{@link #reach}: read-only, reload; the postmaster has loaded the names, and <em>every</em>
 *       walsender has [V8]. A walsender goes by what it has loaded itself: one that lags would
 *       release a commit by the old rule;
 *   <li>clients that connected before that proof are terminated, and gone;
 *   <li>one more record is flushed, so that what was committed asynchronously is, too;
 *   <li>the candidate has flushed all of it.
 * </ol>
 *
 * <p>{@code sync_priority} of a walsender is what that walsender found for itself in the names it
 * has loaded (PostgreSQL, walsender.c and syncrep.c, SyncRepInitConfig), 0 when it is not named.
 */
public final class Standstill implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(Standstill.class);

    private static final String WALSENDERS_FENCED =
            "select not exists (select from "
                    + ServerProcesses.WALSENDERS
                    + " where sync_priority <> 0)";

    private final NodeAccess access;
    private final String primary;
    private final AsyncStep<ControlSession> opening;

    /** Begins to open the session at once, beside what the caller does meanwhile. */
    public Standstill(NodeAccess access, String primary) {
        this.access = access;
        this.primary = primary;
        this.opening = AsyncStep.start("control-" + primary, () -> access.control(primary));
    }

    /** Waits for the transactions that run now; what begins later is short, or is terminated. */
    public void awaitTransactions(Deadline deadline) throws NodeException, GivenUp {
        Optional<String> blocking = blocking(deadline);
        if (blocking.isPresent()) {
            throw new GivenUp(blocking.get());
        }
    }

    /** Waits for the transactions that run now, and names those that outlast the deadline. */
    Optional<String> blocking(Deadline deadline) throws NodeException, GivenUp {
        List<Rows> first =
                opening.join()
                        .execute(
                                "select pg_is_in_recovery() as standby, clock_timestamp()::text as now",
                                "select not exists (select"
                                        + clients()
                                        + " and xact_start <= clock_timestamp())");
        Rows now = first.getFirst();
        if ("t".equals(now.get(0, "standby"))) {
            throw new GivenUp(primary + " is a standby");
        }
        String begunBy = String.valueOf(now.get(0, "now"));
        ClientTransactions transactions = transactions();
        return first.getLast().isTrue() || deadline.poll().until(() -> transactions.ended(begunBy))
                ? Optional.empty()
                : Optional.of(transactions.blocking(begunBy));
    }

    /** The clients' transactions, as the locked session sees them. */
    ClientTransactions transactions() {
        return new ClientTransactions(
                sql -> opening.join().execute(sql), ClientTransactions.ownRoles(access.spec()));
    }

    /**
     * Promise, and names that nobody has: in its files, so that nobody waits for the disk later. It
     * goes on as it was until they are loaded. Read-only is not for now: a client's session that
     * was idle at the last reload reads the files when its next command comes [T12].
     */
    public void prepare() throws NodeException {
        ControlSession control = opening.join();
        control.raisePromise();
        control.set("synchronous_standby_names", names());
    }

    /**
     * All the rest, of a primary that is prepared and whose pools are paused.
     *
     * @param sealed the epoch that the primary was sealed in
     * @param held the standbys whose streams end before that position is read
     * @return what the new primary must have: all that was flushed, hence all that was acknowledged
     */
    Lsn reach(Epoch sealed, String candidate, Set<String> held, Deadline deadline)
            throws NodeException, GivenUp {
        endStreams(held, deadline);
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
            throw new GivenUp(candidate + " has not flushed up to " + end + " in time");
        }
        return end;
    }

    /**
     * Brings a prepared primary to a standstill, and waits for no candidate: nothing is
     * acknowledged there any more, and nobody writes.
     *
     * @return all that was flushed
     */
    public Lsn halt(Epoch sealed, Deadline deadline) throws NodeException, GivenUp {
        ControlSession control = opening.join();
        control.set("default_transaction_read_only", "on");
        control.reload();
        prove(deadline);
        clientsGone(control, deadline);
        return flush(control, sealed);
    }

    /**
     * That this session has read the names tells that they count, and nothing of anybody else
     * [T12]. The postmaster signals its children when it has read them; so the walsenders are
     * looked at after that.
     */
    private void prove(Deadline deadline) throws NodeException, GivenUp {
        String loaded =
                "select current_setting('synchronous_standby_names') = " + Sql.literal(names());
        if (!within(deadline, loaded)) {
            throw new GivenUp(primary + " was fenced, but has not loaded that in time");
        }
        access.awaitPostmaster(primary);
        if (!within(deadline, WALSENDERS_FENCED)) {
            throw new GivenUp(
                    primary + " was fenced, but not every walsender has loaded that in time");
        }
    }

    /**
     * The function ends superusers' sessions, too, and the monitors', which would all dial anew
     * while clients wait: so it is called only where a superuser is there.
     */
    private void clientsGone(ControlSession control, Deadline deadline)
            throws NodeException, GivenUp {
        Rows ended =
                control.execute(
                        "select clock_timestamp()::text, case when exists (select"
                                + clients()
                                + " and usesysid in (select oid from pg_roles where rolsuper))"
                                + " then pgbaton.terminate_clients()"
                                + " else (select count(pg_terminate_backend(pid))"
                                + clients()
                                + ") end");
        if ("0".equals(ended.values().getFirst().getLast())) {
            return;
        }
        String gone =
                "select not exists (select"
                        + clients()
                        + " and backend_start <= "
                        + Sql.literal(String.valueOf(ended.single()))
                        + ")";
        if (!within(deadline, gone)) {
            throw new GivenUp("clients of " + primary + " did not end in time");
        }
    }

    /**
     * Terminates the walsenders of standbys that cannot be revoked, because their replay is delayed
     * or paused: they would receive what this server writes past the fork. Such a standby may still
     * stream under the name that it had before the adoption, so all standbys are meant except the
     * other declared nodes. If this fails, {@code node prepare} sets that WAL aside later.
     */
    void endStreams(Set<String> held, Deadline deadline) {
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
            LOG.warnf("streams of held standbys not ended nodes=%s cause=%s", held, e.getMessage());
        }
    }

    /** A commit of our own, which waits for nobody, flushes all that came before it. */
    private static Lsn flush(ControlSession control, Epoch sealed) throws NodeException {
        List<Rows> written =
                control.execute(
                        "begin read write; set local synchronous_commit = local;"
                                + " update pgbaton.epoch set lsn = lsn where epoch = "
                                + sealed
                                + "; commit",
                        Positions.FLUSHED);
        return Lsn.parse(String.valueOf(written.getLast().single()));
    }

    /** Commits one more row on a primary that is at a standstill; it waits for nobody. */
    void lastCommit(String insert) throws NodeException {
        opening.join()
                .execute(
                        "begin read write; set local synchronous_commit = local; "
                                + insert
                                + "; commit");
    }

    private boolean within(Deadline deadline, String look) throws NodeException {
        ControlSession control = opening.join();
        return deadline.poll().until(() -> control.execute(look).isTrue());
    }

    /** Every client but pgbaton itself: monitors look, and write nothing but their heartbeat. */
    private String clients() {
        return ClientTransactions.clients(ClientTransactions.ownRoles(access.spec()));
    }

    private String names() {
        return StandbyNames.fenced(access.promise().epoch()).value();
    }

    /** Disconnects; whatever was reached stays. */
    @Override
    public void close() {
        opening.close();
    }
}

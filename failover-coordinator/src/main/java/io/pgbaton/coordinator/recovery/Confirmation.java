package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.Collection;

/**
 * Checks a primary's walsenders: which standbys are streaming, and whether every connected standby
 * that can acknowledge commits has flushed a given position [V6].
 */
public final class Confirmation {

    private final NodeAccess access;

    public Confirmation(NodeAccess access) {
        this.access = access;
    }

    /** Waits until all these standbys stream under their own names. Returns false on timeout. */
    public boolean awaitStreaming(ControlSession primary, Collection<String> names)
            throws NodeException {
        return until(
                primary,
                "select count(distinct application_name) = "
                        + names.size()
                        + " from pg_stat_replication where state = 'streaming' and"
                        + " application_name in "
                        + Sql.literals(names));
    }

    /** Waits until a standby uses the slot. Returns false on timeout. */
    boolean awaitSlotActive(ControlSession primary, String slot) throws NodeException {
        return until(
                primary,
                "select active from pg_replication_slots where slot_name = " + Sql.literal(slot));
    }

    /**
     * Waits until these standbys, and every other walsender that may release a commit, report the
     * marker as flushed. Returns false on timeout. Other replication clients, such as a logical
     * consumer or a backup, are ignored: they release no commits, because the {@code
     * synchronous_standby_names} that their walsender has loaded does not list them.
     */
    boolean awaitFlushedByAll(ControlSession primary, Collection<String> names, Lsn marker)
            throws NodeException {
        return until(
                primary,
                "select count(distinct application_name) filter (where application_name in "
                        + Sql.literals(names)
                        + ") = "
                        + names.size()
                        + " and coalesce(bool_and(flush_lsn >= "
                        + Sql.literal(marker.toString())
                        + "::pg_lsn), false) from pg_stat_replication"
                        + " where application_name <> 'pgbaton-look' and "
                        + mayReleaseCommitSql(names));
    }

    /**
     * Returns the process IDs of all current walsenders, separated by commas. IDs are used instead
     * of start times because the server's clock may jump. A walsender that is forked later inherits
     * the postmaster's settings.
     */
    public String walsenderPids(ControlSession primary) throws NodeException {
        return primary.execute(
                        "select coalesce(string_agg(pid::text, ','), '0')"
                                + " from pg_stat_activity"
                                + " where backend_type = 'walsender'")
                .singleText();
    }

    /**
     * Waits until a change of the quorum rule is confirmed, and returns false on timeout.
     * Confirmation has two conditions. First, n voters of the new rule have flushed the marker, so
     * they have every commit that any rule acknowledged before it. Second, so has every walsender
     * that was connected when the postmaster had loaded the new {@code synchronous_standby_names},
     * so none releases commits by the old value any more. A lagging walsender is terminated, and
     * its standby reconnects under the new value.
     *
     * @param named the standbys listed in the old or the new rule; others need not report a
     *     position
     * @param connected the result of {@link #walsenderPids} after the new value was loaded
     */
    public boolean confirmOrTerminateLaggards(
            ControlSession primary,
            QuorumRule rule,
            Collection<String> named,
            Lsn marker,
            String connected)
            throws NodeException {
        String lags =
                "application_name <> 'pgbaton-look' and "
                        + mayReleaseCommitSql(named)
                        + " and pid in ("
                        + connected
                        + ") and not coalesce(flush_lsn >= "
                        + Sql.literal(marker.toString())
                        + "::pg_lsn, application_name not in "
                        + Sql.literals(named)
                        + ")";
        String query =
                "select not exists (select from pg_stat_replication where "
                        + lags
                        + ") and (select count(distinct application_name) from pg_stat_replication"
                        + " where flush_lsn >= "
                        + Sql.literal(marker.toString())
                        + "::pg_lsn and application_name in "
                        + Sql.literals(rule.voters())
                        + ") >= "
                        + rule.n();
        if (within(access.timing().step(), primary, query)) {
            return true;
        }
        primary.execute("select pg_terminate_backend(pid) from pg_stat_replication where " + lags);
        return within(access.timing().step(), primary, query);
    }

    /**
     * Returns an SQL condition that is true for a walsender that may release a commit. Each
     * walsender computes its {@code sync_priority} from the {@code synchronous_standby_names} that
     * it has loaded itself (SyncRepInitConfig; SyncRepReleaseWaiters does nothing at priority 0).
     */
    private static String mayReleaseCommitSql(Collection<String> named) {
        return "(sync_priority > 0 or application_name in " + Sql.literals(named) + ")";
    }

    private boolean until(ControlSession primary, String query) throws NodeException {
        return within(access.timing().acknowledge(), primary, query);
    }

    private static boolean within(Duration bound, ControlSession primary, String query)
            throws NodeException {
        return Poll.within(bound).until(() -> primary.execute(query).isTrue());
    }
}

package io.pgbaton.coordinator.maintenance;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * Completes the primary's WAL segment once a minute while applications write, so that it is
 * archived. {@code archive_timeout} would do that for the heartbeats too
 * (docs/design/decisions/0173).
 */
final class WalSwitch {

    /** A segment is completed when two consecutive checks have seen it. */
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

    private static final Logger LOG = Logger.getLogger(WalSwitch.class);

    private static final String SEGMENT = "select pg_walfile_name(pg_current_wal_lsn())";

    /**
     * Counts the changed rows, including those of the catalogs. Autovacuum keeps analyzing the
     * heartbeats. A session reports its changes only between statements, so a long one may have
     * committed some that are not counted yet.
     */
    private static final String ACTIVITY =
            """
            select concat((select sum(tup_inserted + tup_updated + tup_deleted) from pg_stat_database where datname <> current_database()), ' ',
                          (select sum(n_tup_ins + n_tup_upd + n_tup_del) from pg_stat_all_tables
                            where schemaname <> 'pgbaton' and relid <> 'pg_statistic'::regclass)) as changes,
                   current_setting('track_counts') = 'off'
                     or exists (select from pg_stat_activity
                                 where state <> 'idle' and coalesce(query_start, '-infinity') < now() - interval '1 s'
                                   and backend_type not in ('walsender', 'autovacuum worker')) as uncounted
            """;

    private volatile String segment = "";

    /** The counts from before the last switch. */
    private volatile String archived = "";

    /**
     * Checks the primary, and switches to a new segment if that is due.
     *
     * @param upgrading whether a major upgrade is in progress, during which a restore identifies
     *     the active version by its later WAL
     */
    void check(NodeAccess access, String primary, boolean upgrading) {
        Duration step = access.timing().step();
        try (Session session = access.openUnlocked(primary)) {
            String previous = segment;
            segment = session.query(SEGMENT, step).singleText();
            if (!segment.equals(previous)) {
                return;
            }
            Rows activity = session.query(ACTIVITY, CHECK_INTERVAL);
            String changes = activity.text(0, "changes");
            if (upgrading || activity.isTrue(0, "uncounted") || !changes.equals(archived)) {
                session.query("select pg_switch_wal()", CHECK_INTERVAL);
                archived = changes;
            }
        } catch (NodeException e) {
            LOG.warnf(
                    "failed to complete the WAL segment for the archive node=%s cause=%s",
                    primary, e.getMessage());
        }
    }
}

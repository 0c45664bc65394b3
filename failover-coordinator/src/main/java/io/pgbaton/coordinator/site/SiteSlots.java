package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The replication slots that two sites need besides those of a recovery. Nothing is acknowledged
 * through them, so they are kept in sessions that take no lock.
 */
final class SiteSlots {
    private static final String OTHER_SITE = Sql.literal(SlotNames.OTHER_SITE);

    private static final String WAITS_AT =
            """
            select greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())::text from pg_stat_activity
             where backend_type = 'startup' and wait_event in ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream')
               and current_setting('restore_command') = ''
            """;

    private SiteSlots() {}

    /**
     * Has a node of the site that serves keep WAL for the other one: it may be the primary next,
     * while the link is down. One that has outgrown {@code max_slot_wal_keep_size} begins anew.
     *
     * @param needed from where on; zero: as before
     */
    static void keep(Session node, Lsn needed) throws NodeException {
        node.query(
                """
                select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = %1$s and wal_status = 'lost';
                select pg_create_physical_replication_slot(%1$s, true) where not exists (select from pg_replication_slots where slot_name = %1$s);
                select pg_replication_slot_advance(slot_name, '%2$s') from pg_replication_slots where slot_name = %1$s and restart_lsn < '%2$s'
                """
                        .formatted(OTHER_SITE, needed),
                NodeLooks.PATIENCE);
    }

    /** Makes this epoch's slots for far nodes on its primary, and drops those of earlier ones. */
    static void offer(Session primary, Epoch epoch, List<ClusterSpec.Node> far)
            throws NodeException {
        dropUpTo(primary, new Epoch(epoch.number() - 1));
        primary.query(
                "select pg_create_physical_replication_slot(slot, true) from unnest(array[%s]) slot where slot not in (select slot_name from pg_replication_slots)"
                        .formatted(
                                far.stream()
                                        .map(node -> Sql.literal(SlotNames.of(epoch, node.name())))
                                        .collect(Collectors.joining(", "))),
                NodeLooks.PATIENCE);
    }

    /**
     * Drops what is left on a node from the time when its site served: it would keep WAL for ever.
     */
    static void release(Session standby, Epoch followed) throws NodeException {
        dropUpTo(standby, followed);
        standby.query(
                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = "
                        + OTHER_SITE,
                NodeLooks.PATIENCE);
    }

    /**
     * Whether a standby without an archive has replayed all that it has, and waits for a segment
     * that is older than all of the primary's. No slot tells that, where the primary made its own
     * after it had removed the segment.
     */
    static boolean cameTooLate(Session standby, Session primary) throws NodeException {
        String wanted = standby.query(WAITS_AT, NodeLooks.PATIENCE).single();
        return wanted != null
                && primary.query(
                                "select min(substr(name, 9) collate \"C\") > substr(pg_walfile_name(%s), 9) from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'"
                                        .formatted(Sql.literal(wanted)),
                                NodeLooks.PATIENCE)
                        .isTrue();
    }

    private static void dropUpTo(Session node, Epoch epoch) throws NodeException {
        node.query(
                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where not active and substring(slot_name from '^pgbaton_([0-9]{1,15})_')::bigint <= "
                        + epoch,
                NodeLooks.PATIENCE);
    }
}

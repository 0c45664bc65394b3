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
 * Maintains the replication slots that two sites need in addition to those that a recovery creates.
 * No commit is acknowledged through these slots, so they are maintained without taking the control
 * lock.
 */
final class SiteSlots {
    private static final String OTHER_SITE = Sql.literal(SlotNames.OTHER_SITE);

    private static final String NEEDED_POSITION =
            """
            select greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())::text from pg_stat_activity
             where backend_type = 'startup' and wait_event in ('RecoveryRetrieveRetryInterval', 'RecoveryWalStream')
               and current_setting('restore_command') = ''
            """;

    private SiteSlots() {}

    /**
     * Makes a node of the active site retain WAL for the standby site, because it may become the
     * primary while the link is down. A slot that has exceeded {@code max_slot_wal_keep_size} is
     * recreated.
     *
     * @param needed the LSN from which WAL must be retained, or zero to leave the slot where it is
     */
    static void retainWal(Session node, Lsn needed) throws NodeException {
        node.query(
                """
                select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = %1$s and wal_status = 'lost';
                select pg_create_physical_replication_slot(%1$s, true) where not exists (select from pg_replication_slots where slot_name = %1$s);
                select pg_replication_slot_advance(slot_name, '%2$s') from pg_replication_slots where slot_name = %1$s and restart_lsn < '%2$s'
                """
                        .formatted(OTHER_SITE, needed),
                NodePoller.TIMEOUT);
    }

    /**
     * Creates this epoch's slots for the remote nodes on the primary, and drops the inactive slots
     * of earlier epochs.
     */
    static void recreateRemoteSlots(Session primary, Epoch epoch, List<ClusterSpec.Node> remote)
            throws NodeException {
        dropUpTo(primary, new Epoch(epoch.number() - 1));
        primary.query(
                "select pg_create_physical_replication_slot(slot, true) from unnest(array[%s]) slot where slot not in (select slot_name from pg_replication_slots)"
                        .formatted(
                                remote.stream()
                                        .map(node -> Sql.literal(SlotNames.of(epoch, node.name())))
                                        .collect(Collectors.joining(", "))),
                NodePoller.TIMEOUT);
    }

    /**
     * Drops the slots that remain on a node from the time when its site was active. They would
     * otherwise retain WAL forever.
     */
    static void dropOldSlots(Session standby, Epoch followed) throws NodeException {
        dropUpTo(standby, followed);
        standby.query(
                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = "
                        + OTHER_SITE,
                NodePoller.TIMEOUT);
    }

    /**
     * Returns whether a standby without a {@code restore_command} has replayed all its WAL, and
     * waits for a segment that is older than any the primary has. The standby's slot does not
     * reveal this if the primary created it after removing that segment.
     */
    static boolean needsRemovedWal(Session standby, Session primary) throws NodeException {
        String wanted = standby.query(NEEDED_POSITION, NodePoller.TIMEOUT).single();
        // Before PostgreSQL 17, pg_walfile_name assigns a segment's first byte to the previous one.
        return wanted != null
                && primary.query(
                                "select min(substr(name, 9) collate \"C\") > substr(pg_walfile_name(%s::pg_lsn + 1), 9) from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'"
                                        .formatted(Sql.literal(wanted)),
                                NodePoller.TIMEOUT)
                        .isTrue();
    }

    private static void dropUpTo(Session node, Epoch epoch) throws NodeException {
        node.query(
                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where not active and substring(slot_name from '^pgbaton_([0-9]{1,15})_')::bigint <= "
                        + epoch,
                NodePoller.TIMEOUT);
    }
}

package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.SlotInvalidation;
import io.pgbaton.connect.node.Sql;

/**
 * The slot of a standby that was away for longer than its primary keeps WAL or slots ({@link
 * SlotInvalidation}). Without an archive that standby needs a new base backup, which recreates the
 * slot ({@code pgbaton node prepare}). With one it can still catch up, and gets a slot that holds
 * what it needs then.
 */
record LostSlot(NodeAccess access, DurabilityRule rule) {

    /** Whether the standby can never follow again with the data it has. */
    boolean keepsApart(ControlSession primary, String node) throws NodeException {
        String slot = Sql.literal(SlotNames.of(rule.epoch(), node));
        String lost =
                "select exists (select from pg_replication_slots where wal_status = 'lost'"
                        + " and not active and slot_name = "
                        + slot
                        + ")";
        if (!primary.execute(lost).isTrue()) {
            return false;
        }
        try (Session standby = access.look(node)) {
            String archive = "select current_setting('restore_command') <> ''";
            if (!standby.query(archive, access.timing().step()).isTrue()) {
                return true;
            }
        }
        primary.execute("select pg_drop_replication_slot(" + slot + ")");
        return false;
    }

    /** What invalidated the standby's slot. */
    String cause(ControlSession primary, String node) throws NodeException {
        String reason =
                "select %s from pg_replication_slots s where slot_name = %s"
                        .formatted(
                                SlotInvalidation.REASON,
                                Sql.literal(SlotNames.of(rule.epoch(), node)));
        return SlotInvalidation.cause(primary.execute(reason).single());
    }
}

package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.SlotInvalidation;
import io.pgbaton.connect.node.Sql;

/**
 * Handles the invalidated replication slot of a standby that was disconnected for longer than the
 * primary retains WAL or slots ({@link SlotInvalidation}). Without a WAL archive, the standby needs
 * a new base backup, which recreates the slot ({@code pgbaton node prepare}). With an archive it
 * can still catch up, and gets a new slot that retains the WAL it needs after that.
 */
record LostSlot(NodeAccess access, QuorumRule rule) {

    /**
     * Returns whether the standby must be re-cloned, because its slot is invalidated and it cannot
     * read the archive. If it can, drops the invalidated slot so that it can be recreated, and
     * returns false.
     */
    boolean needsRecloneElseDropSlot(ControlSession primary, String node) throws NodeException {
        String slot = Sql.literal(SlotNames.of(rule.epoch(), node));
        String lost =
                "select exists (select from pg_replication_slots where wal_status = 'lost'"
                        + " and not active and slot_name = "
                        + slot
                        + ")";
        if (!primary.execute(lost).isTrue()) {
            return false;
        }
        if (!new ArchiveAccess(access, node).enable()) {
            return true;
        }
        primary.execute("select pg_drop_replication_slot(" + slot + ")");
        return false;
    }

    /** Returns the reason why the standby's slot was invalidated. */
    String cause(ControlSession primary, String node) throws NodeException {
        String reason =
                "select %s from pg_replication_slots s where slot_name = %s"
                        .formatted(
                                SlotInvalidation.REASON,
                                Sql.literal(SlotNames.of(rule.epoch(), node)));
        return SlotInvalidation.cause(primary.execute(reason).single());
    }
}

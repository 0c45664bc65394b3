package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Sql;

/**
 * The statements for a replication slot that only retains WAL. Nothing streams through it, so it is
 * maintained without the node's lock.
 */
final class RetentionSlot {

    private static final String RETAIN_SQL =
            """
            select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = %1$s and wal_status = 'lost';
            select pg_create_physical_replication_slot(%1$s, true)
             where not exists (select from pg_replication_slots where slot_name = %1$s)
               and (select count(*) from pg_replication_slots where slot_name !~ '^pgbaton_[0-9]+_') + %3$d
                   <= current_setting('max_replication_slots')::int;
            select pg_replication_slot_advance(slot_name, '%2$s') from pg_replication_slots where slot_name = %1$s and restart_lsn < '%2$s'
            """;

    private RetentionSlot() {}

    /**
     * Returns the statements that create and advance a slot, and recreate it if it was invalidated.
     * The slot is created only if {@code max_replication_slots} still leaves room for the next
     * epoch's slots.
     */
    static String keep(String slot, Lsn from, ClusterSpec spec) {
        return RETAIN_SQL.formatted(Sql.literal(slot), from, spec.allNodes().size() + 1);
    }
}

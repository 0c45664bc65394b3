package io.pgbaton.connect.node;

import org.jspecify.annotations.Nullable;

/**
 * Explains why PostgreSQL has invalidated a replication slot, whose {@code wal_status} is then
 * "lost".
 */
public final class SlotInvalidation {

    /**
     * An SQL expression over {@code pg_replication_slots s} for the invalidation reason. It yields
     * NULL before PostgreSQL 17.
     */
    public static final String REASON = "to_jsonb(s) ->> 'invalidation_reason'";

    private SlotInvalidation() {}

    /**
     * Returns the setting or event that caused a slot's invalidation.
     *
     * @param reason the value of {@link #REASON}
     */
    public static String cause(@Nullable String reason) {
        return switch (reason == null ? "wal_removed" : reason) {
            case "wal_removed" -> "max_slot_wal_keep_size";
            case "idle_timeout" -> "idle_replication_slot_timeout";
            case "rows_removed" -> "catalog rows that it needs were vacuumed";
            case "wal_level_insufficient" -> "wal_level";
            default -> String.valueOf(reason);
        };
    }
}

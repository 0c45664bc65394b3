package io.pgbaton.operations.readiness;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server's WAL retention: the size of its WAL, and the slots and archiving failures that prevent
 * its removal. Sizes are in bytes.
 *
 * @param size the size of pg_wal; negative if the control role may not list it
 * @param slots the server's replication slots, except those that are synchronized from a primary
 * @param unarchived the time since which no segment could be archived; null if archiving works or
 *     is off
 */
public record WalRetention(long size, List<Slot> slots, @Nullable Instant unarchived) {

    /** The value for a server that cannot be queried now. */
    public static final WalRetention UNKNOWN = new WalRetention(-1, List.of(), null);

    public WalRetention {
        slots = List.copyOf(slots);
    }

    /**
     * A replication slot.
     *
     * @param kept the amount of WAL retained for the slot
     * @param idleSince when its consumer was last connected; null if it is connected or the time is
     *     unknown
     * @param status {@code wal_status} of pg_replication_slots; empty if no WAL is reserved
     * @param invalidation its {@code invalidation_reason}; null if the slot is valid, or the server
     *     is older than version 17
     */
    public record Slot(
            String name,
            boolean active,
            long kept,
            @Nullable Instant idleSince,
            String status,
            @Nullable String invalidation) {}
}

package io.pgbaton.operations.readiness;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What keeps a server from removing its WAL. Sizes in bytes.
 *
 * @param size of its pg_wal; below zero: the control role may not look there
 * @param slots its replication slots, but for those that are synchronised from a primary
 * @param unarchived since when no segment could be archived; null: archiving works, or is off
 */
public record KeptWal(long size, List<Slot> slots, @Nullable Instant unarchived) {

    /** Of a server that cannot be asked now. */
    public static final KeptWal UNKNOWN = new KeptWal(-1, List.of(), null);

    public KeptWal {
        slots = List.copyOf(slots);
    }

    /**
     * A replication slot.
     *
     * @param kept what is kept for it
     * @param idleSince when its consumer was there last; null: it is there, or nobody knows
     * @param status {@code wal_status} of pg_replication_slots; empty: nothing is reserved
     * @param invalidation its {@code invalidation_reason}; null: it is valid, or the server is
     *     older than version 17
     */
    public record Slot(
            String name,
            boolean active,
            long kept,
            @Nullable Instant idleSince,
            String status,
            @Nullable String invalidation) {}
}

package io.pgbaton.operations.identity;

import io.pgbaton.cluster.domain.Lsn;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The replication state of a server at one moment.
 *
 * @param position the WAL that a primary has flushed, or that a standby has received or replayed
 * @param receiver the WAL receiver of a standby; null unless it is streaming
 * @param activeSlots the replication slots that are in use on this server
 * @param senders the application names of this server's WAL senders, in lower case
 */
record Replication(
        Lsn position, @Nullable Receiver receiver, Set<String> activeSlots, Set<String> senders) {

    /**
     * A streaming WAL receiver.
     *
     * @param slot empty if it uses none
     */
    record Receiver(int timeline, String slot) {}

    /** Returns whether this server streams through the given slot. */
    boolean streamsThrough(String slot) {
        return receiver != null && receiver.slot().equals(slot);
    }
}

package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.SiteNote;
import io.pgbaton.cluster.domain.SlotNames;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a node of either site has told the decider.
 *
 * @param system its system identifier
 * @param started when its server did, in seconds since 1970 as the server writes them
 * @param collations the versions of the libraries that it sorts text by
 * @param promise from its files
 * @param standby whether it is in recovery
 * @param readOnly whether its transactions are by default
 * @param delayed whether it applies WAL late on purpose, or not at all
 * @param slot through which its receiver streams; null: none streams
 * @param replayed how far it has replayed, or written
 * @param heartbeat the newest that it has; null: none
 * @param marker the newest that it has
 * @param baton the newest that it has; null: none
 * @param notes those that it has
 */
public record NodeLook(
        String system,
        String started,
        String collations,
        Promise promise,
        boolean standby,
        boolean readOnly,
        boolean delayed,
        @Nullable String slot,
        Lsn replayed,
        @Nullable Instant heartbeat,
        Marker marker,
        @Nullable Baton baton,
        List<SiteNote> notes) {
    public NodeLook {
        notes = List.copyOf(notes);
    }

    /** Whether clients can write there. */
    public boolean takesWrites() {
        return !standby && !readOnly;
    }

    /** Whether it streams from the primary of an epoch, which alone has this slot (I13). */
    public boolean follows(Epoch epoch, String node) {
        return standby && SlotNames.of(epoch, node).equals(slot);
    }

    /** Its note of a kind. */
    public <T extends SiteNote> Optional<T> note(Class<T> kind) {
        return notes.stream().filter(kind::isInstance).map(kind::cast).findFirst();
    }
}

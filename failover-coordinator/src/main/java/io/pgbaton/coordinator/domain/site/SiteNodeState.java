package io.pgbaton.coordinator.domain.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.site.SiteNote;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state that a node of either site has reported to the decider.
 *
 * @param system the node's system identifier
 * @param started the server's start time, in seconds since 1970, as formatted by the server
 * @param collations the versions of the node's collation libraries
 * @param promise the promise in the node's configuration files
 * @param standby whether the node is in recovery
 * @param readOnly whether transactions are read-only by default
 * @param delayed whether WAL replay is deliberately delayed or paused
 * @param slot the slot through which the node streams, or null if it does not stream
 * @param replayed the replay position of a standby, or the write position of a primary
 * @param heartbeat the node's newest heartbeat, or null
 * @param marker the node's newest marker
 * @param baton the node's newest baton, or null
 * @param notes the site notes that the node has
 */
public record SiteNodeState(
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
    public SiteNodeState {
        notes = List.copyOf(notes);
    }

    /** Returns whether clients can write to this node. */
    public boolean acceptsWrites() {
        return !standby && !readOnly;
    }

    /**
     * Returns whether this node streams from the given epoch's primary, which is the only node that
     * has the epoch's slots (I13).
     */
    public boolean follows(Epoch epoch, String node) {
        return standby && SlotNames.of(epoch, node).equals(slot);
    }

    /** Returns this node's site note of the given type, if it has one. */
    public <T extends SiteNote> Optional<T> note(Class<T> kind) {
        return notes.stream().filter(kind::isInstance).map(kind::cast).findFirst();
    }
}

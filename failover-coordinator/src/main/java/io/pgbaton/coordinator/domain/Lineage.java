package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.WalPosition;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a primary's WAL that other nodes may have (I13): the timeline that it left at its
 * promotion, up to the fork, and everything that it has flushed on its own timeline. The timeline
 * on which a node's WAL ends determines which part applies. Past the fork, the old timeline may
 * contain what the primary wrote after it was killed in mid-promotion [T10].
 *
 * @param shared a promoted node's line up to the fork, or an established primary's whole line
 * @param own a promoted node's line including its own timeline; null if no node can have followed
 *     it yet, or if {@code shared} is the whole line
 */
public record Lineage(WalHistory shared, @Nullable WalHistory own) {

    /** Returns a lineage that consists of a single line. */
    public static Lineage of(WalHistory history) {
        return new Lineage(history, null);
    }

    /** Returns whether a node's WAL is a prefix of the primary's WAL history. */
    public boolean contains(WalPosition position) {
        return line(position).containsPrefix(position);
    }

    /** Returns whether the primary's WAL history is known up to the end of a node's WAL. */
    public boolean covers(WalPosition position) {
        return line(position).isKnownUpTo(position);
    }

    /** Returns the part of the primary's WAL history that a node's WAL is compared with. */
    public WalHistory line(WalPosition position) {
        return own != null && position.history().timeline() == own.history().timeline()
                ? own
                : shared;
    }

    @Override
    public String toString() {
        return "WAL history up to " + shared.end();
    }
}

package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import java.util.List;

/**
 * The part of a primary's WAL history that other nodes may have. A standby may follow the primary
 * only if its WAL is a prefix of this line (I13).
 *
 * @param markers all epoch markers in the WAL, oldest first
 * @param history the primary's current timeline and the earlier ones
 * @param end the furthest position that other nodes may have reached: the actual fork of a newly
 *     promoted primary, or the flush position of an established one
 */
public record WalHistory(List<Marker> markers, TimelineHistory history, Lsn end) {

    public WalHistory {
        markers = List.copyOf(markers);
    }

    /**
     * Returns whether a node's WAL is a prefix of this line. Its timeline and end must lie in the
     * line's history, its newest marker must be the line's marker at that end, and it must not
     * contain a promotion without a marker. Two nodes can use the same timeline number [V11]; the
     * marker distinguishes them.
     *
     * <p>WAL that ends between a marker's position and its row (a few hundred bytes, plus what
     * other sessions wrote meanwhile) is rejected, although it may be a prefix. After a promotion,
     * such WAL looks the same as another node's promotion: a timeline switch without a marker.
     * After a re-adoption, whose marker follows no switch, it looks the same as the WAL of a node
     * that was killed in mid-promotion and continued writing [T10]. Nothing in the WAL
     * distinguishes these cases, so the node is rebuilt.
     */
    public boolean containsPrefix(WalPosition position) {
        return new WalPosition(markerAt(position.end()), position.history(), position.end())
                        .equals(position)
                && position.isPrefixOf(new WalPosition(position.marker(), history, end), end);
    }

    /**
     * Returns whether this line is known up to the end of a node's WAL, so that a rejection by
     * {@link #containsPrefix} is final. The primary keeps writing, so a standby may have received
     * WAL past the end that was read.
     */
    public boolean isKnownUpTo(WalPosition position) {
        return position.history().timeline() != history.timeline() || end.atLeast(position.end());
    }

    /** Returns the newest marker before the given WAL position. */
    private Marker markerAt(Lsn logEnd) {
        Marker newest = new Marker(Epoch.NONE, "", Lsn.ZERO);
        for (Marker marker : markers) {
            if (marker.lsn().compareTo(logEnd) < 0) {
                newest = marker;
            }
        }
        return newest;
    }
}

package io.pgbaton.cluster.domain;

import java.util.Comparator;
import java.util.List;

/**
 * The end of a node's WAL, described by its highest epoch marker, its timeline and its final LSN.
 * I5 compares positions in that order.
 *
 * @param marker the latest epoch marker in the WAL, read after the node is drained
 * @param history the timeline on which the WAL ends, and its ancestors
 * @param end the greater of the received and the replayed LSN; final once the node is revoked and
 *     drained
 */
public record WalPosition(Marker marker, TimelineHistory history, Lsn end)
        implements Comparable<WalPosition> {

    private static final Comparator<WalPosition> ORDER =
            Comparator.<WalPosition, Epoch>comparing(p -> p.marker().epoch())
                    .thenComparing(p -> p.history().timeline())
                    .thenComparing(WalPosition::end);

    @Override
    public int compareTo(WalPosition other) {
        return ORDER.compare(this, other);
    }

    /**
     * Returns whether the WAL contains a promotion without a following marker, that is, its last
     * timeline switch is after the marker. Such WAL belongs to an unsealed candidate, or to a
     * standby that replicated from one (I13).
     */
    public boolean unmarkedPromotion() {
        List<TimelineHistory.Switch> switches = history.switches();
        return !switches.isEmpty() && switches.getLast().at().compareTo(marker.lsn()) > 0;
    }

    /**
     * Returns whether this node's WAL is a prefix of the other's WAL up to {@code fork} (I13). Its
     * timeline and end must lie in the other's timeline history, both must have the same latest
     * marker, and it must contain no unmarked promotion.
     *
     * @param fork the LSN at which the other node branched off the common history; this node must
     *     have no WAL past it
     */
    public boolean isPrefixOf(WalPosition other, Lsn fork) {
        return !unmarkedPromotion()
                && marker.equals(other.marker)
                && other.history.includesPosition(history.timeline(), end)
                && fork.atLeast(end);
    }
}

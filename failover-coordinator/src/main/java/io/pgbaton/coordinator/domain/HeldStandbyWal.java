package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The WAL of a delayed or paused standby, which is compared without being drained
 * (docs/design/failover.md, "Held standbys"). Has no side effects.
 *
 * @param replayed the standby's marker and timeline at the end of its last replayed record
 * @param received the end of the standby's WAL; null if it has not streamed since it was started
 * @param checked the newest timeline at whose fork {@code node prepare} has cut off the standby's
 *     WAL; 0 if none
 */
public record HeldStandbyWal(WalPosition replayed, @Nullable Lsn received, int checked) {

    /** Whether the WAL that a standby has replayed is part of the primary's WAL history. */
    public enum Replayed {
        ON_LINE,
        /**
         * Replay is between a timeline switch and the marker that shows which node was promoted.
         */
        UNPROVEN,
        DIVERGED
    }

    /**
     * The end of a standby's WAL, relative to the point at which the primary's history left the
     * standby's timeline.
     */
    public enum End {
        /** The primary is still on the standby's timeline. */
        NO_FORK,
        BEFORE_FORK,
        PAST_FORK,
        UNKNOWN
    }

    /**
     * Compares the replayed WAL with the primary's history (I13, 5). Unlike a drained standby, a
     * held one may be waiting just before the commit of any marker, because that commit is delayed
     * like all others.
     *
     * @param strict whether such a position counts as unproven, as it does for a standby that may
     *     become a voter
     */
    public Replayed replayedOn(WalHistory history, boolean strict) {
        Marker marker = replayed.marker();
        boolean unmarked = marker.equals(Marker.NONE);
        if ((!unmarked && !history.markers().contains(marker))
                || !history.history().includesPosition(timeline(), replayed.end())
                || fork(history).filter(fork -> !fork.atLeast(replayed.end())).isPresent()) {
            return Replayed.DIVERGED;
        }
        boolean knownTimeline =
                !replayed.unmarkedPromotion() || (unmarked && beforeAdoption(history));
        return (strict ? history.containsPrefix(replayed) : knownTimeline)
                ? Replayed.ON_LINE
                : Replayed.UNPROVEN;
    }

    /**
     * Compares the end of the WAL that is not yet replayed with the fork. That WAL is on the same
     * timeline as the replayed WAL.
     */
    public End endOn(WalHistory history) {
        Lsn fork = fork(history).orElse(null);
        if (fork == null) {
            return End.NO_FORK;
        }
        if (received == null) {
            return checked >= timeline() ? End.BEFORE_FORK : End.UNKNOWN;
        }
        return fork.atLeast(received) ? End.BEFORE_FORK : End.PAST_FORK;
    }

    /**
     * Returns whether the standby's last timeline switch precedes the cluster's first marker. Such
     * a promotion has no marker of its own.
     */
    private boolean beforeAdoption(WalHistory history) {
        TimelineHistory.Switch last = replayed.history().switches().getLast();
        return history.history().switches().contains(last)
                && !history.markers().isEmpty()
                && history.markers().getFirst().lsn().atLeast(last.at());
    }

    private Optional<Lsn> fork(WalHistory history) {
        return history.history()
                .switchPoint(timeline())
                .map(at -> at.atLeast(history.end()) ? history.end() : at);
    }

    private int timeline() {
        return replayed.history().timeline();
    }
}

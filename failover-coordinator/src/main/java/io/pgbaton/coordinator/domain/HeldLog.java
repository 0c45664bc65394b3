package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.Position;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The WAL of a standby that is not drained (docs/failover.md, "Held standbys"). Pure.
 *
 * @param replayed its marker and timeline at the end of its last replayed record
 * @param received the end of its WAL; null if it has not streamed since it was started
 * @param checked the newest timeline whose fork {@code node prepare} has cut its WAL at; 0: none
 */
public record HeldLog(Position replayed, @Nullable Lsn received, int checked) {

    /** Whether what a standby has replayed is on a line. */
    public enum Replayed {
        ON_LINE,
        /** It is between a timeline switch and the marker that shows whose promotion it was. */
        UNPROVEN,
        DIVERGED
    }

    /** Where a standby's WAL ends, compared with the point where a line left its timeline. */
    public enum End {
        /** The line is still on that timeline. */
        NO_FORK,
        BEFORE_FORK,
        PAST_FORK,
        UNKNOWN
    }

    /**
     * Compares what it has replayed (I13, 5). Unlike a drained standby, it may stand before the
     * commit of any marker, because that commit is delayed like all others.
     *
     * @param strict whether that makes it unproven, as it does for a standby that may vote
     */
    public Replayed replayedOn(Line line, boolean strict) {
        Marker marker = replayed.marker();
        boolean unmarked = marker.equals(Marker.NONE);
        if ((!unmarked && !line.markers().contains(marker))
                || !line.history().reaches(timeline(), replayed.end())
                || fork(line).filter(fork -> !fork.atLeast(replayed.end())).isPresent()) {
            return Replayed.DIVERGED;
        }
        boolean knownTimeline = !replayed.unmarkedPromotion() || (unmarked && beforeAdoption(line));
        return (strict ? line.holds(replayed) : knownTimeline)
                ? Replayed.ON_LINE
                : Replayed.UNPROVEN;
    }

    /** Compares the WAL that it has yet to replay, which is on the same timeline. */
    public End endOn(Line line) {
        Lsn fork = fork(line).orElse(null);
        if (fork == null) {
            return End.NO_FORK;
        }
        if (received == null) {
            return checked >= timeline() ? End.BEFORE_FORK : End.UNKNOWN;
        }
        return fork.atLeast(received) ? End.BEFORE_FORK : End.PAST_FORK;
    }

    /** A promotion that came before the first marker is followed by none. */
    private boolean beforeAdoption(Line line) {
        TimelineHistory.Switch last = replayed.history().switches().getLast();
        return line.history().switches().contains(last)
                && !line.markers().isEmpty()
                && line.markers().getFirst().lsn().atLeast(last.at());
    }

    private Optional<Lsn> fork(Line line) {
        return line.history()
                .leftAt(timeline())
                .map(at -> at.atLeast(line.end()) ? line.end() : at);
    }

    private int timeline() {
        return replayed.history().timeline();
    }
}

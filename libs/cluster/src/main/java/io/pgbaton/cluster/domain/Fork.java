package io.pgbaton.cluster.domain;

import org.jspecify.annotations.Nullable;

/**
 * The WAL position at which a candidate branches off the old primary's timeline. It is recorded
 * when the candidate is chosen; the candidate is then revoked and drained, so the position is
 * final.
 *
 * @param timeline the timeline that the candidate was on
 * @param lsn the end of the WAL that the candidate had received, including a torn last record
 * @param replayed the end of the candidate's last complete record, where its new timeline begins;
 *     null in a journal written by an older version
 */
public record Fork(int timeline, Lsn lsn, @Nullable Lsn replayed) {

    /**
     * The setting in which {@code node prepare} records on a standby that its WAL ends at or before
     * the forks of all timelines up to this one.
     */
    public static final String CHECKED = "pgbaton.wal_checked";

    /**
     * Returns whether a node's WAL still reaches the fork: it is on the fork's timeline and has
     * every complete record up to it. The WAL may be shorter, because a restart can discard a torn
     * last record, or longer, because a node killed in mid-promotion writes WAL of its own [T10].
     */
    public boolean isReachedBy(WalPosition position) {
        return position.history().timeline() == timeline && coversReplay(position.end());
    }

    /**
     * Returns whether a timeline history switches away from the fork's timeline, at or after the
     * fork.
     */
    public boolean isBranchedFromBy(TimelineHistory history) {
        return history.switchPoint(timeline).filter(this::coversReplay).isPresent();
    }

    /**
     * Returns the highest LSN that another node may have reached and still replicate from a node
     * with this timeline history. This is the timeline switch, which precedes any torn last record,
     * but at most the end of the last complete record that the candidate had when it was chosen.
     * Any WAL after that record may be the candidate's own.
     */
    public Lsn lastCommonLsn(TimelineHistory history) {
        Lsn left = history.switchPoint(timeline).orElse(lsn);
        Lsn end = replayed == null ? lsn : replayed;
        return left.atLeast(end) ? end : left;
    }

    private boolean coversReplay(Lsn end) {
        return replayed == null || end.atLeast(replayed);
    }

    @Override
    public String toString() {
        return lsn + " on timeline " + timeline;
    }
}

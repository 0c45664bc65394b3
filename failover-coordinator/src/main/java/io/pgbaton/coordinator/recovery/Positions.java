package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a node's WAL position, markers and timeline history. {@code pg_control_checkpoint()} is
 * stale after a promotion, so the timeline is read over the replication protocol (PostgreSQL
 * manual, "Streaming Replication Protocol": IDENTIFY_SYSTEM, TIMELINE_HISTORY), which standbys also
 * support.
 */
public final class Positions {

    private static final String MARKERS = "select epoch, node, lsn::text as lsn from pgbaton.epoch";

    public static final String FLUSHED = "select pg_current_wal_flush_lsn()::text";

    private static final String NEWEST = " order by epoch desc limit 1";

    public static final String END =
            """
            select greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())::text as position,
                   marker.epoch, marker.node, marker.lsn
              from (select) self left join lateral (%s) marker on true
            """
                    .formatted(MARKERS + NEWEST);

    private final ControlSession control;
    private final Session replication;

    Positions(ControlSession control, Session replication) {
        this.control = control;
        this.replication = replication;
    }

    /**
     * Returns a standby's WAL position, which is final if the standby is revoked and drained.
     *
     * @param row the standby's result for {@link #END}
     */
    WalPosition read(Rows row) throws NodeException {
        String end = row.get(0, "position");
        if (end == null) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    control.address() + " has not replayed any WAL yet");
        }
        Marker newest = row.get(0, "epoch") == null ? Marker.NONE : marker(row, 0);
        return new WalPosition(newest, history(), Lsn.parse(end));
    }

    private static Marker marker(Rows rows, int row) {
        return new Marker(
                new Epoch(rows.bigint(row, "epoch")), rows.text(row, "node"), rows.lsn(row, "lsn"));
    }

    /** Returns all markers on the node, oldest first. */
    List<Marker> markers() throws NodeException {
        Rows rows = control.execute(MARKERS + " order by epoch");
        List<Marker> all = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            all.add(marker(rows, i));
        }
        return all;
    }

    /** Returns the WAL flush position of a primary. */
    Lsn flushLsn() throws NodeException {
        return control.execute(FLUSHED).singleLsn();
    }

    /** Returns the node's current timeline with its history. */
    TimelineHistory history() throws NodeException {
        Rows system = replication.query("IDENTIFY_SYSTEM", control.statementTimeout());
        return history(system.integer(0, "timeline"));
    }

    /** Returns the history of the given timeline. */
    TimelineHistory history(int timeline) throws NodeException {
        if (timeline == 1) {
            return new TimelineHistory(1, List.of());
        }
        Rows file = replication.query("TIMELINE_HISTORY " + timeline, control.statementTimeout());
        return TimelineHistory.parse(timeline, file.text(0, "content"));
    }
}

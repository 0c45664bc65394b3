package io.pgbaton.coordinator.model;

import io.pgbaton.connect.node.Rows;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a simulated server's responses about its WAL. */
final class WalResponses {

    private WalResponses() {}

    /** Returns the history file of a timeline. */
    static String history(Wal log, int timeline) {
        StringBuilder file = new StringBuilder();
        long switched = 0;
        int last = 0;
        for (Wal w : log.records()) {
            if (w.kind == Wal.Kind.PROMOTION && w.timeline <= timeline) {
                file.append(line(w.timeline - 1, w.start()));
            }
            last = w.timeline;
            switched = w.end();
        }
        // The extra line is needed only if a disabled fix makes the node report a false timeline.
        return last < timeline ? file.append(line(last, switched)).toString() : file.toString();
    }

    private static String line(int timeline, long lsn) {
        return timeline + "\t" + Wal.lsn(lsn) + "\tno recovery target specified\n";
    }

    /**
     * Returns the rows of pgbaton.epoch.
     *
     * @param truly if false, every marker is reported as following the newest promotion, so that
     *     markers cannot distinguish two WAL histories
     */
    static Reply markers(Wal log, boolean truly) {
        return new Reply.Answer(new Rows(List.of("epoch", "node", "lsn"), rows(log, truly)));
    }

    /** Returns the end of a standby's WAL, and its newest marker. */
    static Reply position(Wal log, boolean truly) {
        List<List<@Nullable String>> markers = rows(log, truly);
        if (markers.isEmpty()) {
            return Reply.row("position,epoch,node,lsn", Wal.lsn(log.end()), null, null, null);
        }
        List<@Nullable String> newest = markers.getLast();
        return Reply.row(
                "position,epoch,node,lsn",
                Wal.lsn(log.end()),
                newest.get(0),
                newest.get(1),
                newest.get(2));
    }

    private static List<List<@Nullable String>> rows(Wal log, boolean truly) {
        long switched = 0;
        for (Wal w : log.records()) {
            switched = w.kind == Wal.Kind.PROMOTION ? w.start() : switched;
        }
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (Wal w : log.records()) {
            if (w.kind == Wal.Kind.MARKER) {
                long at = truly ? w.start() : Math.max(w.start(), switched);
                rows.add(List.of(Integer.toString(w.epoch), w.writer, Wal.lsn(at)));
            }
        }
        return rows;
    }
}

package io.pgbaton.backup.archive;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The primary's own report of its WAL, which determines what the repository must contain.
 *
 * @param history the primary's timeline and its history
 * @param segmentSize the WAL segment size in bytes
 * @param sent the last segment that the primary reports as archived, or null if there is none yet
 * @param tablespaces the names of the tablespaces outside the data directory, by OID
 */
public record PrimaryWalState(
        TimelineHistory history,
        long segmentSize,
        @Nullable String sent,
        SortedMap<String, String> tablespaces) {

    private static final String ARCHIVED =
            """
            select (select setting from pg_settings where name = 'wal_segment_size') as size,
                   substring(last_archived_wal from '^[0-9A-F]{24}') as sent,
                   (select string_agg(oid || ' ' || spcname, E'\n') from pg_tablespace
                     where pg_tablespace_location(oid) <> '') as tablespaces
              from pg_stat_archiver
            """;

    /**
     * Queries the primary for its timeline history, archiving progress and tablespaces.
     *
     * @throws BackupException if the node does not respond
     */
    public static PrimaryWalState query(
            NodeDialer dialer, ClusterSpec spec, String node, int timeline, Duration timeout) {
        try (Session session =
                dialer.connect(
                        spec.nodeOrThrow(node).address(),
                        PrimaryServer.login(spec).asReplication(),
                        timeout)) {
            Rows archived = session.query(ARCHIVED, timeout);
            return new PrimaryWalState(
                    line(session, timeline, timeout),
                    archived.bigint(0, "size"),
                    archived.get(0, "sent"),
                    tablespaces(archived.get(0, "tablespaces")));
        } catch (NodeException e) {
            throw new BackupException("cannot query the primary: " + e.getMessage(), e);
        }
    }

    /** Returns the names of the segments in the primary's timeline history. */
    public SegmentNames segmentNames() {
        return new SegmentNames(history, segmentSize);
    }

    private static SortedMap<String, String> tablespaces(@Nullable String lines) {
        SortedMap<String, String> names = new TreeMap<>();
        if (lines != null) {
            lines.lines()
                    .map(line -> line.split(" ", 2))
                    .forEach(space -> names.put(space[0], space[1]));
        }
        return names;
    }

    private static TimelineHistory line(Session session, int timeline, Duration timeout)
            throws NodeException {
        if (timeline == 1) {
            return new TimelineHistory(1, List.of());
        }
        Rows file = session.query("TIMELINE_HISTORY " + timeline, timeout);
        return TimelineHistory.parse(timeline, file.text(0, "content"));
    }
}

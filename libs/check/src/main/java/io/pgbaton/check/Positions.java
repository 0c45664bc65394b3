package io.pgbaton.check;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * WAL positions, in bytes, that show which row of {@code pg_stat_replication} can belong to which
 * standby. The order of the reads makes them comparable under load: first the rows (in the {@link
 * ServerSnapshot}s), then each standby's own position, then the position sent for each row.
 *
 * @param held the end of each standby's WAL, by server id
 * @param sent the position that each WAL sender has sent, by the upstream's server id and the
 *     sender's process id
 */
record Positions(Map<String, Long> held, Map<String, Map<Integer, Long>> sent) {

    /** The absence of positions, which rules out no match between a row and a standby. */
    static final Positions UNKNOWN = new Positions(Map.of(), Map.of());

    /** An SQL expression for the end of the WAL that a primary or standby has on disk. */
    static final String WAL_END =
            """
            (case when pg_is_in_recovery() then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
                  else pg_current_wal_flush_lsn() end - '0/0')\
            """;

    private static final String SENT =
            "select pid, sent_lsn - '0/0' as sent from pg_stat_replication where state = 'streaming' and sent_lsn is not null";

    /** Reads the positions from the given servers, skipping any that no longer respond. */
    static Positions read(ReadOnlyQueries queries, List<ServerSnapshot> snapshots) {
        Map<String, Long> held =
                fromEach(
                        queries,
                        snapshots.stream().filter(ServerSnapshot::standby).toList(),
                        session ->
                                Long.valueOf(
                                        session.query("select " + WAL_END, ReadOnlyQueries.TIMEOUT)
                                                .singleText()));
        List<ServerSnapshot> upstreams =
                snapshots.stream().filter(one -> one.senders().size() > 1).toList();
        return new Positions(held, fromEach(queries, upstreams, Positions::sent));
    }

    private static <T> Map<String, T> fromEach(
            ReadOnlyQueries queries,
            List<ServerSnapshot> snapshots,
            ReadOnlyQueries.Question<T> question) {
        Map<String, T> values = new HashMap<>();
        ReadOnlyQueries.mapConcurrently(
                        snapshots,
                        snapshots.size() + 1,
                        snapshot -> queries.queryServer(snapshot.address(), question))
                .forEach((snapshot, answer) -> {
                    if (answer.value() != null) {
                        values.put(snapshot.id(), answer.value());
                    }
                });
        return values;
    }

    private static Map<Integer, Long> sent(Session session) throws NodeException {
        Rows rows = session.query(SENT, ReadOnlyQueries.TIMEOUT);
        Map<Integer, Long> sent = new HashMap<>();
        for (int row = 0; row < rows.size(); row++) {
            sent.put(rows.integer(row, "pid"), rows.bigint(row, "sent"));
        }
        return sent;
    }

    /** Returns the latest WAL position that the server has reported for itself. */
    long of(ServerSnapshot server) {
        return held.getOrDefault(server.id(), server.position());
    }

    /** Returns whether the stream's receiver had confirmed WAL that this standby does not have. */
    boolean lacksConfirmed(ServerSnapshot standby, Streams.Flow flow) {
        return held.getOrDefault(standby.id(), Long.MAX_VALUE) < flow.sender().flushed();
    }

    /** Returns whether this standby had more WAL than was ever sent on the stream. */
    boolean hasMoreThanSent(ServerSnapshot standby, Streams.Flow flow) {
        return held.getOrDefault(standby.id(), 0L)
                > sent.getOrDefault(flow.upstream().id(), Map.of())
                        .getOrDefault(flow.sender().pid(), Long.MAX_VALUE);
    }
}

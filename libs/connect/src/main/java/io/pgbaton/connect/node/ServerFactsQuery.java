package io.pgbaton.connect.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.StartToken;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The read-only query by which a server identifies itself. It needs no special privileges. */
public final class ServerFactsQuery {

    /** The text of the identification query, which returns one row. */
    public static final String SQL =
            """
            select %s::text as started, %s as socket,
              coalesce(current_setting('%s', true), '') as start_token,
              (select system_identifier::text from pg_control_system()) as system,
              case when pg_is_in_recovery() then ''
                else left(pg_walfile_name(pg_current_wal_lsn()), 8) end as timeline,
              current_setting('synchronous_standby_names') <> '' as waits,
              coalesce(substring(current_setting('%s', true) from '^([0-9]{1,18})_'), '0') as promised
            """
                    .formatted(
                            ServerInstance.STARTED_SQL,
                            ServerInstance.SOCKET_SQL,
                            StartToken.SETTING,
                            Promise.SETTING);

    private static final List<String> COLUMNS =
            List.of("started", "socket", "start_token", "system", "timeline", "waits", "promised");

    private ServerFactsQuery() {}

    /**
     * Runs the identification query in a session, and returns what the server reports about itself.
     */
    public static ServerFacts read(Session session, Duration timeout) throws NodeException {
        return facts(session.query(SQL, timeout), session.peerAddress());
    }

    /**
     * Parses the columns of the identification query's row, as psql prints them.
     *
     * @param peer the numeric address that the client connected to
     */
    public static ServerFacts parse(List<String> columns, String peer) {
        return facts(new Rows(COLUMNS, List.of(new ArrayList<@Nullable String>(columns))), peer);
    }

    private static ServerFacts facts(Rows row, String peer) {
        String timeline = row.text(0, "timeline");
        return new ServerFacts(
                new ServerInstance(
                        row.bigint(0, "started"),
                        row.textOrEmpty(0, "socket"),
                        peer,
                        row.text(0, "start_token")),
                row.text(0, "system"),
                timeline.isEmpty(),
                timeline.isEmpty() ? 0 : Integer.parseUnsignedInt(timeline, 16),
                row.isTrue(0, "waits"),
                new Epoch(row.bigint(0, "promised")));
    }
}

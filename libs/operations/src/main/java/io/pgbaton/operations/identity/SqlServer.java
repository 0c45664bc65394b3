package io.pgbaton.operations.identity;

import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.ServerFactsQuery;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A {@link Server} over SQL. The role needs {@code pg_read_all_stats}. */
final class SqlServer implements Server {

    private static final String REPLICATION =
            """
            select coalesce(case when pg_is_in_recovery()
                then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
                else pg_current_wal_flush_lsn() end, '0/0')::text as position,
              receiver.received_tli::text as timeline, coalesce(receiver.slot_name, '') as slot,
              (select string_agg(slot_name, ',') from pg_replication_slots where active) as slots,
              (select string_agg(lower(application_name), ',') from pg_stat_replication) as senders
            from (select) self left join pg_stat_wal_receiver receiver on receiver.status = 'streaming'
            """;

    private final Session session;
    private final ServerFacts facts;
    private final Duration timeout;

    private SqlServer(Session session, ServerFacts facts, Duration timeout) {
        this.session = session;
        this.facts = facts;
        this.timeout = timeout;
    }

    /** Returns a connector that logs in as the given role. */
    static Connector connector(NodeDialer dialer, ClusterSpec.Role role, Duration timeout) {
        return address -> {
            Session session =
                    dialer.connect(address, Login.readOnly(role, ControlSession.DATABASE), timeout);
            try {
                return new SqlServer(session, ServerFactsQuery.read(session, timeout), timeout);
            } catch (NodeException | RuntimeException e) {
                session.abort();
                throw e;
            }
        };
    }

    @Override
    public ServerFacts facts() {
        return facts;
    }

    @Override
    public Replication replication() throws NodeException {
        Rows row = session.query(REPLICATION, timeout);
        String timeline = row.get(0, "timeline");
        return new Replication(
                row.lsn(0, "position"),
                timeline == null
                        ? null
                        : new Replication.Receiver(Integer.parseInt(timeline), row.text(0, "slot")),
                names(row.get(0, "slots")),
                names(row.get(0, "senders")));
    }

    private static Set<String> names(@Nullable String list) {
        return list == null ? Set.of() : Set.copyOf(List.of(list.split(",", -1)));
    }

    @Override
    public void close() {
        session.close();
    }
}

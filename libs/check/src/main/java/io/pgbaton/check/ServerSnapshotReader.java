package io.pgbaton.check;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.Keywords;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.SynchronousNames;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.operations.readiness.FitnessReader;
import io.pgbaton.operations.readiness.NodeFitness;
import io.pgbaton.operations.readiness.ServerSettings;
import io.pgbaton.operations.readiness.SettingsReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link ServerSnapshot} from a server that runs PostgreSQL 14 or later. Changes nothing.
 */
final class ServerSnapshotReader {

    private static final int OLDEST_MAJOR = 14;

    private static final String RIGHTS =
            """
            select current_setting('server_version_num')::int / 10000 as major, quote_ident(current_user) as role,
                   pg_has_role('pg_read_all_settings', 'usage') and pg_has_role('pg_read_all_stats', 'usage') as may\
            """;

    /**
     * Identifies a running server among the copies of one database cluster. The postmaster's start
     * time alone does not, because servers that are started together can have the same.
     */
    private static final String INSTANCE =
            """
            select concat_ws(' ', extract(epoch from pg_postmaster_start_time()), pid, extract(epoch from backend_start))
              from (select) one left join pg_stat_activity on backend_type = 'checkpointer'\
            """;

    private static final String SERVER_QUERY =
            """
            select system_identifier::text as system, current_setting('port') as port,
                   current_setting('cluster_name') as cluster,
                   current_setting('synchronous_standby_names') as names,
                   (select setting from pg_settings where name = 'synchronous_commit' and source not in %1$s) as level,
                   (select setting from pg_settings where name = 'default_transaction_read_only' and source not in %1$s) as readonly,
                   case when pg_is_in_recovery() then pg_is_wal_replay_paused() end as paused,
                   %2$s as position,
                   greatest(0, case when pg_is_in_recovery()
                     then pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() end)::bigint as backlog
              from pg_control_system()\
            """
                    .formatted(
                            "('user', 'database', 'database user', 'client', 'session')",
                            Positions.WAL_END);

    private static final String RECEIVER =
            """
            select coalesce(r.status, '') = 'streaming' as streams, r.sender_host as host, r.sender_port as port,
                   coalesce(r.slot_name, '') as slot,
                   coalesce(nullif(r.conninfo, ''), current_setting('primary_conninfo')) as conninfo
              from (select) one left join pg_stat_wal_receiver r on true where pg_is_in_recovery()\
            """;

    private static final String SENDERS =
            """
            select r.pid, r.application_name as name, host(r.client_addr) as address, r.usename as role,
                   coalesce(s.slot_name, '') as slot, r.replay_lsn is not null and s.database is null as standby,
                   r.sync_state in ('sync', 'quorum') and r.state = 'streaming' as acknowledges,
                   coalesce(r.flush_lsn - '0/0', 0) as flushed,
                   greatest(0, case when pg_is_in_recovery()
                     then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
                     else pg_current_wal_flush_lsn() end - coalesce(r.flush_lsn, '0/0'))::bigint as behind
              from pg_stat_replication r left join pg_replication_slots s on s.active_pid = r.pid
             where r.state <> 'backup' order by r.application_name, r.client_addr\
            """;

    private static final String CLIENT_APPLICATIONS =
            """
            select distinct application_name as name, datname as database from pg_stat_activity
             where backend_type = 'client backend' and application_name <> '%s'\
            """
                    .formatted(ReadOnlyQueries.APPLICATION_NAME);

    private static final String MARKS =
            """
            select split_part(name, '.', 1) from pg_settings where name like '%.%'
            union select substring(library from '(\\w+)(?:\\.so)?\\W*$')
              from unnest(string_to_array(current_setting('shared_preload_libraries'), ',')) library
            union select extname from pg_extension
            union select 'patroni' from pg_settings where sourcefile like '%/postgresql.base.conf'
            union select 'cnpg' where current_setting('cnpg.config_sha256', true) is not null\
            """;

    private static final String DATABASES =
            "select datname from pg_database where datallowconn and not datistemplate order by 1";

    /**
     * Lists the usable logical slots. Reads the column {@code failover} through JSON, because it
     * exists only from version 17.
     */
    private static final String LOGICAL =
            """
            select slot_name as name, to_jsonb(s) ->> 'failover' = 'true' as failover from pg_replication_slots s
             where slot_type = 'logical' and not temporary and wal_status is distinct from 'lost'
               and to_jsonb(s) ->> 'invalidation_reason' is null\
            """;

    private static final String SLOT_SETTINGS_OFF =
            "select name from pg_settings where name in ('sync_replication_slots', 'hot_standby_feedback') and setting = 'off' order by 1";

    private final Session session;

    private ServerSnapshotReader(Session session) {
        this.session = session;
    }

    /**
     * Reads the state of the server in the given session.
     *
     * @throws NodeException if a query fails, the server is too old, or the role lacks the required
     *     privileges
     */
    static ServerSnapshot read(NodeAddress address, Session session) throws NodeException {
        return new ServerSnapshotReader(session).read(address);
    }

    private ServerSnapshot read(NodeAddress address) throws NodeException {
        int major = readAndCheckMajorVersion();
        Rows about = ask(SERVER_QUERY);
        String system = about.textOrEmpty(0, "system");
        ServerSnapshot.Receiver receiver = receiver(about.textOrEmpty(0, "cluster"));
        String streaming =
                receiver != null
                        ? receiver.user()
                        : senders().stream()
                                .filter(ServerSnapshot.Sender::standby)
                                .map(ServerSnapshot.Sender::user)
                                .findFirst()
                                .orElse("");
        NodeFitness fitness = new FitnessReader(ReadOnlyQueries.TIMEOUT).read(session, streaming);
        boolean filesRead = ask(SettingsReader.MAY_READ_FILES).isTrue();
        Rows visitors = ask(CLIENT_APPLICATIONS);
        return new ServerSnapshot(
                address,
                system + " " + ask(INSTANCE).singleText(),
                system,
                major,
                Integer.parseInt(about.textOrEmpty(0, "port")),
                about.textOrEmpty(0, "cluster"),
                Long.parseLong(about.textOrEmpty(0, "position")),
                new ServerSnapshot.Commits(
                        SynchronousNames.parse(about.textOrEmpty(0, "names")),
                        about.get(0, "level"),
                        readOnly(about.get(0, "readonly"), filesRead, fitness)),
                receiver,
                new ServerSnapshot.Replay(
                        about.isTrue(0, "paused"), Long.parseLong(about.textOrEmpty(0, "backlog"))),
                senders(),
                Set.copyOf(
                        each(
                                visitors,
                                row ->
                                        new ServerSnapshot.Visitor(
                                                visitors.textOrEmpty(row, "name"),
                                                visitors.textOrEmpty(row, "database")))),
                Set.copyOf(column(MARKS)),
                column(DATABASES),
                logicalSlots(),
                filesRead,
                fitness);
    }

    /**
     * Returns the server's {@code default_transaction_read_only}, or null if it is unknown. If the
     * session overrides the setting, the value is taken from the configuration files.
     */
    private static @Nullable Boolean readOnly(
            @Nullable String setting, boolean filesRead, NodeFitness fitness) {
        if (setting != null) {
            return setting.equals("on");
        }
        ServerSettings.Setting inFiles =
                fitness.settings().byName().get("default_transaction_read_only");
        return filesRead && inFiles != null ? inFiles.next().matches("(?i)on|1|[ty].*") : null;
    }

    private LogicalSlots logicalSlots() throws NodeException {
        Rows rows = ask(LOGICAL);
        return new LogicalSlots(
                Set.copyOf(each(rows, row -> rows.textOrEmpty(row, "name"))),
                IntStream.range(0, rows.size())
                        .filter(row -> rows.isTrue(row, "failover"))
                        .mapToObj(row -> rows.textOrEmpty(row, "name"))
                        .collect(Collectors.toSet()),
                column(SLOT_SETTINGS_OFF),
                ask("select coalesce(current_setting('synchronized_standby_slots', true), '') <> ''")
                        .isTrue());
    }

    /**
     * Returns the major version, after checking that it is supported and that the role may read
     * settings and statistics. Without these privileges PostgreSQL returns null columns, which
     * would look like a server without standbys.
     */
    private int readAndCheckMajorVersion() throws NodeException {
        Rows rights = ask(RIGHTS);
        int major = Integer.parseInt(rights.textOrEmpty(0, "major"));
        if (major < OLDEST_MAJOR) {
            throw refusal(
                    "it runs PostgreSQL %d, but the check requires %d or later; upgrade it"
                            .formatted(major, OLDEST_MAJOR));
        }
        if (!rights.isTrue(0, "may")) {
            throw refusal(
                    "role %1$s may not read the server's settings and statistics; run as a superuser: grant pg_monitor to %1$s"
                            .formatted(rights.textOrEmpty(0, "role")));
        }
        return major;
    }

    private static NodeException refusal(String why) {
        return new NodeException(NodeException.Kind.SQL, null, why);
    }

    /**
     * Reads a standby's replication connection. Keeps only the needed parameters of the connection
     * string, which may contain a password.
     */
    private ServerSnapshot.@Nullable Receiver receiver(String clusterName) throws NodeException {
        Rows rows = ask(RECEIVER);
        if (rows.isEmpty() || rows.textOrEmpty(0, "conninfo").isBlank()) {
            return null;
        }
        Map<String, String> reported;
        try {
            reported = Keywords.of(rows.textOrEmpty(0, "conninfo"));
        } catch (IllegalArgumentException e) {
            reported = Map.of();
        }
        String host = Objects.requireNonNullElse(rows.get(0, "host"), first(reported, "host"));
        String port = Objects.requireNonNullElse(rows.get(0, "port"), first(reported, "port"));
        return new ServerSnapshot.Receiver(
                rows.isTrue(0, "streams"),
                host,
                port.matches("[0-9]{1,5}") ? Integer.parseInt(port) : ConnectionString.DEFAULT_PORT,
                reported.getOrDefault(
                        "application_name", clusterName.isEmpty() ? "walreceiver" : clusterName),
                rows.textOrEmpty(0, "slot"),
                reported.getOrDefault("user", ""),
                reported.getOrDefault("sslmode", "prefer"));
    }

    private static String first(Map<String, String> keywords, String keyword) {
        return keywords.getOrDefault(keyword, "").split(",", -1)[0];
    }

    private List<ServerSnapshot.Sender> senders() throws NodeException {
        Rows rows = ask(SENDERS);
        return each(
                rows,
                row ->
                        new ServerSnapshot.Sender(
                                Integer.parseInt(rows.textOrEmpty(row, "pid")),
                                rows.textOrEmpty(row, "name"),
                                rows.get(row, "address"),
                                rows.textOrEmpty(row, "role"),
                                rows.textOrEmpty(row, "slot"),
                                rows.isTrue(row, "standby"),
                                rows.isTrue(row, "acknowledges"),
                                Long.parseLong(rows.textOrEmpty(row, "behind")),
                                Long.parseLong(rows.textOrEmpty(row, "flushed"))));
    }

    private Rows ask(String sql) throws NodeException {
        return session.query(sql, ReadOnlyQueries.TIMEOUT);
    }

    private List<String> column(String sql) throws NodeException {
        Rows rows = ask(sql);
        return each(rows, row -> rows.textOrEmpty(row, rows.columns().getFirst()));
    }

    private static <T> List<T> each(Rows rows, IntFunction<T> of) {
        return IntStream.range(0, rows.size()).mapToObj(of).toList();
    }
}

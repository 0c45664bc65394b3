package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.FileSettings;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads {@link NodeFacts} from a node. Changes nothing and takes no lock. */
public final class NodeFactsReader {

    private static final String FACTS =
            """
            select pg_is_in_recovery() as standby,
                   (select system_identifier::text from pg_control_system()) as system,
                   current_setting('server_version_num') as version,
                   case when pg_is_in_recovery()
                        then (select timeline_id from pg_control_checkpoint())
                        else ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int
                   end as timeline,
                   current_setting('default_transaction_read_only') = 'on' as readonly,
                   (select case when sender_host like '%:%' then '[' || sender_host || ']'
                                else sender_host end || ':' || sender_port
                      from pg_stat_wal_receiver
                     where status = 'streaming') as upstream,
                   host(inet_server_addr()) as address,
                   (select string_agg(host(client_addr), ',') from pg_stat_replication
                     where state = 'streaming') as followers,
                   to_regclass('pgbaton.epoch') is not null
                     and to_regclass('pgbaton.heartbeat') is not null
                     and to_regprocedure('pgbaton.terminate_clients()') is not null as schema,
                   has_function_privilege('pg_show_all_file_settings()', 'execute')
                     and has_table_privilege('pg_file_settings', 'select') as files,
                   current_setting('wal_log_hints') = 'on'
                     or current_setting('data_checksums') = 'on' as rewindable\
            """;

    private final NodeDialer dialer;
    private final Duration timeout;

    public NodeFactsReader(NodeDialer dialer, Duration timeout) {
        this.dialer = dialer;
        this.timeout = timeout;
    }

    /** Reads one node with the control role. */
    public NodeFacts read(ClusterSpec spec, ClusterSpec.Node node) throws NodeException {
        ClusterSpec.Role control = spec.credentials().control();
        Login login = Login.readOnly(control, ControlSession.DATABASE);
        try (Session session = dialer.connect(node.address(), login, timeout)) {
            return read(session, spec, node);
        }
    }

    /** Reads one node over an open session of the control role. */
    public NodeFacts read(Session session, ClusterSpec spec, ClusterSpec.Node node)
            throws NodeException {
        List<Grants.Grant> grants = Grants.of(spec.credentials());
        Rows facts = session.query(query(grants), timeout);
        boolean files = facts.isTrue(0, "files");
        Promise promised =
                files
                        ? Promise.parse(
                                session.query(FileSettings.query(Promise.SETTING), timeout)
                                        .single())
                        : Promise.NONE;
        return new NodeFacts(
                node.name(),
                facts.isTrue(0, "standby"),
                facts.text(0, "system"),
                facts.integer(0, "version"),
                facts.integer(0, "timeline"),
                facts.isTrue(0, "readonly"),
                promised,
                facts.get(0, "upstream"),
                facts.get(0, "address"),
                Pattern.compile(",")
                        .splitAsStream(facts.textOrEmpty(0, "followers"))
                        .filter(address -> !address.isEmpty())
                        .collect(Collectors.toUnmodifiableSet()),
                facts.isTrue(0, "schema"),
                missingGrants(grants, facts),
                facts.isTrue(0, "rewindable"));
    }

    private static String query(List<Grants.Grant> grants) {
        StringBuilder sql = new StringBuilder(FACTS);
        for (int i = 0; i < grants.size(); i++) {
            sql.append(",\n").append(grants.get(i).check()).append(" as grant").append(i);
        }
        return sql.toString();
    }

    private static List<String> missingGrants(List<Grants.Grant> grants, Rows facts) {
        return IntStream.range(0, grants.size())
                .filter(i -> !facts.isTrue(0, "grant" + i))
                .mapToObj(i -> grants.get(i).statement())
                .toList();
    }
}

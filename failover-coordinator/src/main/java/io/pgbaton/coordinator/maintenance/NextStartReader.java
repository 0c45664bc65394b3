package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.domain.restart.NextStart;
import io.pgbaton.coordinator.parameters.NodeParameters;
import io.pgbaton.operations.readiness.FitnessReader;
import io.pgbaton.operations.readiness.LoginAttempt;
import io.pgbaton.operations.readiness.ReplicationLoginProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** Reads {@link NextStart} from running servers. It changes nothing, and takes no lock. */
final class NextStartReader {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * Selects the running and the configured value of each setting. {@code pg_file_settings} shows
     * the files as they are now, whether reloaded or not.
     */
    private static final String SETTINGS =
            """
            with files as materialized (select lower(name) as name, setting, seqno from pg_file_settings)
            select s.name, s.setting as running,
                   case when s.source = 'command line' then s.setting
                        else coalesce((select f.setting from files f where f.name = s.name order by seqno desc limit 1),
                                      case s.source when 'configuration file' then s.boot_val else s.setting end, '')
                   end as configured
              from pg_settings s where s.name in %s
            """
                    .formatted(Sql.literals(NextStart.SETTINGS));

    private static final String FACTS =
            """
            select coalesce(host(inet_server_addr()), '') as address,
                   (select count(*) from pg_replication_slots where not temporary) as slots,
                   (select count(*) from pg_replication_slots where not temporary and slot_type = 'logical') as logical,
                   (1000 * extract(epoch from case when pg_is_in_recovery() then pg_last_xact_replay_timestamp()
                                                   else pg_postmaster_start_time() end))::bigint as as_of,
                   coalesce(has_function_privilege(to_regprocedure('pgbaton.unusable_files()'), 'execute'), false) as files
            """;

    /** The libraries shipped with PostgreSQL that can be preloaded but are not extensions. */
    private static final List<String> MODULES =
            List.of(
                    "auth_delay",
                    "auto_explain",
                    "basebackup_to_shell",
                    "basic_archive",
                    "passwordcheck",
                    "pg_overexplain",
                    "pgoutput",
                    "test_decoding");

    private final NodeDialer dialer;
    private final ReplicationRoutes routes;
    private final ClusterSpec spec;

    NextStartReader(NodeDialer dialer, ClusterSpec spec, ReplicationRoutes routes) {
        this.routes = routes;
        this.dialer = dialer;
        this.spec = spec;
    }

    /**
     * Reads all nodes on a separate thread. The future completes exceptionally if a node does not
     * respond.
     */
    CompletableFuture<Map<String, NextStart>> readAll(String primary) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Map<String, NextStart> nodes = new TreeMap<>();
                    Map<String, String> rejected = new TreeMap<>();
                    for (ClusterSpec.Node node : spec.nodes()) {
                        try {
                            nodes.put(node.name(), read(node, primary, rejected));
                        } catch (NodeException e) {
                            throw new CompletionException(e);
                        }
                    }
                    nodes.replaceAll((_, start) -> start.withErrors(rejected.values()));
                    return nodes;
                },
                task -> Thread.ofVirtual().name("restart-check").start(task));
    }

    /**
     * @param rejected receives the declared parameters that kept the node from starting
     */
    private NextStart read(ClusterSpec.Node node, String primary, Map<String, String> rejected)
            throws NodeException {
        List<String> errors =
                new ArrayList<>(
                        new FitnessReader(TIMEOUT).read(dialer, spec, node).settings().flaws());
        if (!node.name().equals(primary)) {
            // Test the replication login: the standby's stream may have started with a password
            // that is no longer valid.
            new ReplicationLoginProbe(dialer, spec, routes)
                    .probeFrom(node.name(), List.of(primary)).stream()
                            .filter(attempt -> attempt.result() == LoginAttempt.Result.FAILED)
                            .forEach(attempt ->
                                    errors.add(attempt.failure(spec.credentials().replication())));
        }
        Login login = Login.readOnly(spec.credentials().control(), ControlSession.DATABASE);
        try (Session session = dialer.connect(node.address(), login, TIMEOUT)) {
            rejected.putAll(
                    NodeParameters.readRecord(session, TIMEOUT)
                            .rejections(node.name(), spec.parameters()));
            Rows settings = session.query(SETTINGS, TIMEOUT);
            Map<String, String> running = byName(settings, "running");
            Map<String, String> configured = byName(settings, "configured");
            Rows facts = session.query(FACTS, TIMEOUT);
            boolean files = facts.isTrue(0, "files");
            errors.addAll(
                    files
                            ? column(session, "select pgbaton.unusable_files()")
                            : unknownLibraries(session, running, configured));
            String asOf = facts.get(0, "as_of");
            return new NextStart(
                    running,
                    configured,
                    errors,
                    files,
                    facts.text(0, "address"),
                    facts.integer(0, "slots"),
                    facts.integer(0, "logical"),
                    asOf == null ? null : Instant.ofEpochMilli(Long.parseLong(asOf)));
        }
    }

    /**
     * Returns an error for each newly configured preload library that may be missing. Used if an
     * older grants.sql does not allow reading the library directory. A library then counts as
     * installed only if an extension of that name is available, or if it is part of PostgreSQL.
     */
    private static List<String> unknownLibraries(
            Session session, Map<String, String> running, Map<String, String> configured)
            throws NodeException {
        Set<String> added = libraries(configured);
        added.removeAll(libraries(running));
        added.removeAll(MODULES);
        added.removeAll(column(session, "select name from pg_available_extensions"));
        return added.stream()
                .map(library ->
                        "shared_preload_libraries: no extension %s is installed (if the library exists, run grants.sql again so that pgbaton can find it)"
                                .formatted(library))
                .toList();
    }

    private static Set<String> libraries(Map<String, String> settings) {
        return Arrays.stream(settings.getOrDefault("shared_preload_libraries", "").split(","))
                .map(name -> name.replace("\"", "").strip().replaceAll("^\\$libdir/|\\.so$", ""))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, String> byName(Rows rows, String column) {
        Map<String, String> values = new HashMap<>();
        for (int row = 0; row < rows.size(); row++) {
            values.put(rows.text(row, "name"), rows.textOrEmpty(row, column));
        }
        return values;
    }

    private static List<String> column(Session session, String sql) throws NodeException {
        return session.query(sql, TIMEOUT).firstColumn();
    }
}

package io.pgbaton.check;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.Keywords;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.UnixSockets;
import io.pgbaton.connect.node.Rows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads repmgr's node table and daemon state from repmgr's database. Changes nothing. */
final class RepmgrReader {

    private static final String PRIVILEGE_QUERY =
            """
            select has_schema_privilege(extnamespace, 'usage') and has_table_privilege(
                     (select oid from pg_class where relnamespace = extnamespace and relname = 'nodes'), 'select')
              from pg_extension where extname = 'repmgr'\
            """;

    private static final String DAEMON =
            "select repmgr.repmgrd_is_running() as runs, repmgr.repmgrd_is_paused() as paused";

    private static final String NODES =
            """
            select n.node_name as name, n.type, coalesce(u.node_name, '') as upstream, n.active, n.priority, n.location, n.conninfo
              from repmgr.nodes n left join repmgr.nodes u on u.node_id = n.upstream_node_id order by n.node_id\
            """;

    private final ReadOnlyQueries queries;

    /**
     * The name of repmgr's database; empty if it may be one of the databases that could not be
     * queried.
     */
    private final String database;

    private RepmgrReader(ReadOnlyQueries queries, String database) {
        this.queries = queries;
        this.database = database;
    }

    /**
     * Returns a reader if repmgr's extension, sessions or library indicate that the cluster uses
     * it.
     */
    static Optional<RepmgrReader> detect(
            ReadOnlyQueries queries, List<ServerSnapshot> snapshots, Databases databases) {
        boolean loaded =
                snapshots.stream()
                        .anyMatch(snapshot -> snapshot.marks().contains(RepmgrManager.NAME));
        return Optional.ofNullable(databases.repmgr())
                .or(() ->
                        snapshots.stream()
                                .flatMap(snapshot -> snapshot.visitors().stream())
                                .filter(visitor -> visitor.application().equals(RepmgrManager.NAME))
                                .map(ServerSnapshot.Visitor::database)
                                .findFirst())
                .or(() ->
                        loaded && !databases.unseen().isEmpty()
                                ? Optional.of("")
                                : Optional.empty())
                .map(database -> new RepmgrReader(queries, database));
    }

    /**
     * Reads the registered nodes, and queries those that have not been discovered yet.
     *
     * @param first the server from which {@code repmgr.nodes} is read
     */
    RepmgrManager read(ServerSnapshot first, Discovery discovery) {
        List<RepmgrManager.Registration> nodes = registrations(first);
        ServerSnapshots snapshots =
                discovery.discoverFrom(
                        nodes.stream()
                                .filter(node -> !node.witness())
                                .flatMap(node -> Stream.ofNullable(node.address()))
                                .toList());
        Set<String> witnesses =
                nodes.stream()
                        .filter(node -> node.witness() && node.active() && isUp(node.address()))
                        .map(RepmgrManager.Registration::name)
                        .collect(Collectors.toSet());
        return new RepmgrManager(
                nodes, daemons(DiscoveredCluster.selectMajorityCluster(snapshots)), witnesses);
    }

    /**
     * Returns whether a witness is running. A rejected login also counts, because a witness has its
     * own roles.
     */
    private boolean isUp(@Nullable NodeAddress witness) {
        if (witness == null) {
            return false;
        }
        ReadOnlyQueries.Answer<Boolean> answer = queries.queryServer(witness, database, _ -> true);
        return answer.value() != null || answer.rejected();
    }

    /** Returns the rows of {@code repmgr.nodes}, or an empty list if the table cannot be read. */
    private List<RepmgrManager.Registration> registrations(ServerSnapshot snapshot) {
        List<RepmgrManager.Registration> nodes = new ArrayList<>();
        Rows rows = ask(snapshot, NODES).orElse(new Rows(List.of(), List.of()));
        for (int row = 0; row < rows.size(); row++) {
            nodes.add(
                    new RepmgrManager.Registration(
                            rows.text(row, "name"),
                            rows.text(row, "type"),
                            rows.text(row, "upstream"),
                            rows.isTrue(row, "active"),
                            rows.integer(row, "priority"),
                            rows.text(row, "location"),
                            address(rows.text(row, "conninfo"), snapshot)));
        }
        return nodes;
    }

    /**
     * Returns the address in a node's conninfo, or null if the conninfo is invalid or only refers
     * to a service file on the cluster's hosts.
     */
    private static @Nullable NodeAddress address(String conninfo, ServerSnapshot beside) {
        Map<String, String> reported;
        try {
            reported = Keywords.of(conninfo);
        } catch (IllegalArgumentException e) {
            return null;
        }
        String host = reported.getOrDefault("hostaddr", reported.getOrDefault("host", ""));
        if (host.isEmpty() && reported.containsKey("service")) {
            return null;
        }
        String port = reported.getOrDefault("port", "");
        return ConnectionString.addressOf(
                host.isEmpty() || UnixSockets.isDirectory(host) ? beside.address().host() : host,
                port.matches("[0-9]{1,5}")
                        ? Integer.parseInt(port)
                        : ConnectionString.DEFAULT_PORT);
    }

    /** Returns the state of repmgrd by server id, for the servers where it can be determined. */
    private Map<String, RepmgrManager.Daemon> daemons(List<ServerSnapshot> snapshots) {
        Map<String, RepmgrManager.Daemon> daemons = new HashMap<>();
        ReadOnlyQueries.mapConcurrently(snapshots, snapshots.size(), this::daemon)
                .forEach((snapshot, daemon) ->
                        daemon.ifPresent(known -> daemons.put(snapshot.id(), known)));
        return daemons;
    }

    /**
     * Returns the state of repmgrd on one server. A running repmgrd always has a session in
     * repmgr's database.
     */
    private Optional<RepmgrManager.Daemon> daemon(ServerSnapshot snapshot) {
        if (!database.isEmpty()
                && snapshot.visitors().stream()
                        .noneMatch(visitor -> visitor.database().equals(database))) {
            return Optional.of(RepmgrManager.Daemon.STOPPED);
        }
        return ask(snapshot, DAEMON)
                .map(rows -> {
                    if (!rows.isTrue(0, "runs")) {
                        return RepmgrManager.Daemon.STOPPED;
                    }
                    return rows.isTrue(0, "paused")
                            ? RepmgrManager.Daemon.PAUSED
                            : RepmgrManager.Daemon.RUNS;
                });
    }

    private Optional<Rows> ask(ServerSnapshot snapshot, String sql) {
        if (database.isEmpty()) {
            return Optional.empty();
        }
        Optional<Rows> rows =
                queries.<Optional<Rows>>queryServer(
                                snapshot.address(),
                                database,
                                session ->
                                        session.query(PRIVILEGE_QUERY, ReadOnlyQueries.TIMEOUT)
                                                        .isTrue()
                                                ? Optional.of(
                                                        session.query(sql, ReadOnlyQueries.TIMEOUT))
                                                : Optional.empty())
                        .value();
        return Objects.requireNonNullElse(rows, Optional.empty());
    }
}

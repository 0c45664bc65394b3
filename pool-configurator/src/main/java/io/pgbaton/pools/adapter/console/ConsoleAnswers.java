package io.pgbaton.pools.adapter.console;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.pools.domain.DatabaseState;
import io.pgbaton.pools.domain.PoolUse;
import io.pgbaton.pools.domain.ServerConnection;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Parses the responses of PgBouncer's admin console. Tested with PgBouncer 1.24.1. */
final class ConsoleAnswers {

    private static final Pattern VERSION =
            Pattern.compile("PgBouncer (\\d+)\\.(\\d+)(?:\\.(\\d+))?");

    private ConsoleAnswers() {}

    /**
     * Returns whether {@code PAUSE} failed because the database, or all of PgBouncer, is already
     * paused.
     */
    static boolean alreadyPaused(NodeException answer) {
        return answer.kind() == Kind.SQL && text(answer).contains("already suspended/paused");
    }

    /**
     * Returns whether {@code RESUME} failed because nothing is paused. The error text differs
     * between one database and all of PgBouncer.
     */
    static boolean notPaused(NodeException answer) {
        return answer.kind() == Kind.SQL && text(answer).contains("not paused");
    }

    /**
     * Returns whether a command failed because the user is only in {@code stats_users}, and not in
     * {@code admin_users}.
     */
    static boolean isAdminAccessDenied(NodeException answer) {
        return answer.kind() == Kind.SQL && text(answer).contains("admin access needed");
    }

    static Map<String, DatabaseState> databases(Rows rows) {
        Map<String, DatabaseState> databases = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            String name = rows.textOrEmpty(i, "name");
            databases.put(
                    name,
                    new DatabaseState(
                            name,
                            rows.textOrEmpty(i, "host"),
                            number(rows.textOrEmpty(i, "port")),
                            rows.textOrEmpty(i, "paused").equals("1")));
        }
        return databases;
    }

    /**
     * Returns whether the result of {@code SHOW STATE} says that all of PgBouncer is paused or
     * suspended.
     */
    static boolean globallyPaused(Rows rows) {
        return rows.values().stream()
                .anyMatch(row -> !"active".equals(row.getFirst()) && "yes".equals(row.getLast()));
    }

    static List<PoolUse> pools(Rows rows) {
        return IntStream.range(0, rows.size())
                .mapToObj(row ->
                        new PoolUse(
                                rows.textOrEmpty(row, "database"),
                                number(rows.textOrEmpty(row, "cl_waiting")),
                                number(rows.textOrEmpty(row, "sv_active")),
                                number(rows.textOrEmpty(row, "sv_idle"))
                                        + number(rows.textOrEmpty(row, "sv_used"))
                                        + number(rows.textOrEmpty(row, "sv_tested")),
                                number(rows.textOrEmpty(row, "sv_login"))))
                .toList();
    }

    static List<ServerConnection> servers(Rows rows) {
        List<ServerConnection> servers = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            servers.add(
                    new ServerConnection(
                            rows.textOrEmpty(i, "database"),
                            canonical(rows.textOrEmpty(i, "addr")),
                            number(rows.textOrEmpty(i, "port")),
                            rows.textOrEmpty(i, "close_needed").equals("1"),
                            rows.textOrEmpty(i, "link")));
        }
        return servers;
    }

    /**
     * Returns whether all the named databases are paused and have no running transaction. A pause
     * closes each server connection as soon as it is released. In session mode that happens only
     * when the client disconnects, so the switchover does not wait for such connections.
     *
     * <p>A connection is in session mode if its pool is (by the user's, the database's or the
     * global {@code pool_mode}), or if it is a replication connection, whatever the pool's mode
     * (PgBouncer 1.23 and later, server.c, connection_pool_mode).
     *
     * @param databases the result of {@code SHOW DATABASES}
     * @param pools the result of {@code SHOW POOLS}, read after it
     * @param servers the result of {@code SHOW SERVERS}, read last
     */
    static boolean pausedAndDrained(List<String> names, Rows databases, Rows pools, Rows servers) {
        Map<String, DatabaseState> found = databases(databases);
        Set<List<String>> sessionPools =
                IntStream.range(0, pools.size())
                        .filter(row -> pools.textOrEmpty(row, "pool_mode").equals("session"))
                        .mapToObj(row -> poolKey(pools, row))
                        .collect(Collectors.toSet());
        return names.stream()
                        .map(found::get)
                        .allMatch(database -> database != null && database.paused())
                && IntStream.range(0, servers.size())
                        .filter(row -> names.contains(servers.textOrEmpty(row, "database")))
                        .allMatch(row ->
                                isReplication(servers, row)
                                        || sessionPools.contains(poolKey(servers, row)));
    }

    /** Returns the key of a row's pool, which consists of its database and user. */
    private static List<String> poolKey(Rows rows, int row) {
        return List.of(rows.textOrEmpty(row, "database"), rows.textOrEmpty(row, "user"));
    }

    private static boolean isReplication(Rows servers, int row) {
        return servers.columns().contains("replication")
                && !servers.textOrEmpty(row, "replication").equals("none");
    }

    /**
     * Returns a map from each client's {@code ptr} to the ID that {@code KILL_CLIENT} expects. The
     * map is empty before PgBouncer 1.24.
     */
    static Map<String, String> clientIds(Rows rows) {
        Map<String, String> ids = new HashMap<>();
        if (rows.columns().contains("id")) {
            for (int i = 0; i < rows.size(); i++) {
                ids.put(rows.textOrEmpty(i, "ptr"), rows.textOrEmpty(i, "id"));
            }
        }
        return ids;
    }

    /**
     * Returns whether this PgBouncer version lets a client run statements as another user in
     * transaction mode (CVE-2026-145683, before 1.26.2).
     */
    static boolean vulnerable(String version) {
        Matcher matcher = VERSION.matcher(version);
        if (!matcher.find()) {
            return false;
        }
        int patch = matcher.group(3) == null ? 0 : number(matcher.group(3));
        int all = number(matcher.group(1)) * 1_000_000 + number(matcher.group(2)) * 1_000 + patch;
        return all < 1_026_002;
    }

    /** Quotes a database name for use in a console command. */
    static String quoted(String database) {
        return '"' + database.replace("\"", "\"\"") + '"';
    }

    private static String text(NodeException answer) {
        return String.valueOf(answer.getMessage());
    }

    /**
     * Returns an IP address in Java's notation, because an IPv6 address has many spellings. A Unix
     * socket's name is returned unchanged.
     */
    private static String canonical(String address) {
        try {
            return InetAddress.ofLiteral(address).getHostAddress();
        } catch (IllegalArgumentException e) {
            return address;
        }
    }

    private static int number(String text) {
        return text.isEmpty() ? 0 : Integer.parseInt(text);
    }
}

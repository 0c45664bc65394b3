package io.pgbaton.lab;

import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Queries the nodes directly, bypassing pgbaton, so that pgbaton's reports can be verified. */
public final class ClusterInspector {
    private final List<PostgresServer> nodes;

    public ClusterInspector(List<PostgresServer> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /**
     * Returns the nodes that respond and accept writes, which excludes standbys and fenced nodes.
     */
    public List<PostgresServer> writable() {
        List<PostgresServer> writable = new ArrayList<>();
        for (PostgresServer node : nodes) {
            if (takesWrites(node)) {
                writable.add(node);
            }
        }
        return writable;
    }

    /**
     * Returns whether a node responds and its data directory still exists. A node whose directory
     * was removed keeps streaming through its open files.
     */
    public boolean hasItsData(PostgresServer node) {
        return integer(node, "SELECT count(*) FROM pg_control_system()", 0) == 1;
    }

    /** Returns the number of standbys that stream from a node, excluding logical subscribers. */
    public int streamingFrom(PostgresServer node) {
        return integer(
                node,
                """
                SELECT count(*) FROM pg_stat_replication stream
                 WHERE state = 'streaming' AND NOT EXISTS (
                       SELECT FROM pg_replication_slots
                        WHERE active_pid = stream.pid AND slot_type = 'logical')
                """,
                0);
    }

    /** Returns whether a primary has archived its WAL, apart from the latest two segments. */
    public boolean hasArchivedItsWal(PostgresServer primary) {
        return integer(
                        primary,
                        """
                        SELECT (last_archived_wal >= pg_walfile_name(pg_current_wal_lsn() - 2 * setting::bigint))::int
                          FROM pg_stat_archiver, pg_settings WHERE name = 'wal_segment_size'
                        """,
                        0)
                == 1;
    }

    /** Returns whether a standby streams from a node through the named slot. */
    public boolean streamsThrough(PostgresServer node, String slot) {
        return integer(
                        node,
                        """
                        SELECT count(*) FROM pg_stat_replication JOIN pg_replication_slots ON active_pid = pid
                         WHERE state = 'streaming' AND slot_name = '%s'
                        """
                                .formatted(slot),
                        0)
                == 1;
    }

    /**
     * Returns the client ports of a standby's replication connections. There can be two while it
     * reconnects.
     */
    List<Integer> walStreamPorts(String primary, String standby) {
        PostgresServer node =
                nodes.stream().filter(n -> n.name().equals(primary)).findFirst().orElseThrow();
        return integers(
                node,
                "SELECT client_port FROM pg_stat_replication WHERE application_name = '"
                        + standby
                        + "'");
    }

    private static boolean takesWrites(PostgresServer node) {
        return integer(node, "SELECT (current_setting('transaction_read_only') = 'off')::int", 0)
                == 1;
    }

    private static int integer(PostgresServer node, String query, int otherwise) {
        return integers(node, query).stream().findFirst().orElse(otherwise);
    }

    /** Returns the first column of each row, or an empty list if the node does not respond. */
    private static List<Integer> integers(PostgresServer node, String query) {
        List<Integer> integers = new ArrayList<>();
        try (Connection connection = node.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(2);
            try (ResultSet result = statement.executeQuery(query)) {
                while (result.next()) {
                    integers.add(result.getInt(1));
                }
            }
        } catch (SQLException e) {
            return List.of();
        }
        return integers;
    }
}

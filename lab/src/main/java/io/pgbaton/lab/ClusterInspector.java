package io.pgbaton.lab;

import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Looks at the nodes directly, past pgbaton, so that what it says can be checked. */
public final class ClusterInspector {
    private final List<PostgresServer> nodes;

    public ClusterInspector(List<PostgresServer> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /** The nodes that answer and take writes: neither standbys nor fenced. */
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
     * Whether a node answers and finds its data where they belong. One whose directory was taken
     * away streams on through the files that it has open.
     */
    public boolean hasItsData(PostgresServer node) {
        return integer(node, "SELECT count(*) FROM pg_control_system()", 0) == 1;
    }

    /** How many standbys stream from a node; subscribers are none. */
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

    /** Whether a standby streams from a node through the slot of this name. */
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

    /** The client ports of a standby's WAL streams: two while it dials afresh. */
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

    /** One of each row; none where the node does not answer. */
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

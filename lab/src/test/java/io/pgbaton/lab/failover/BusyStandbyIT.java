package io.pgbaton.lab.failover;

import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a failover while a long-running query on a standby blocks WAL replay indefinitely. */
class BusyStandbyIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    @Test
    void shouldEndAStandbyQueryThatBlocksAFailover() throws SQLException {
        // Given
        String old = CLUSTER.topology().primary();
        List<String> standbys = List.copyOf(CLUSTER.topology().rule().voters());
        PostgresServer busy = CLUSTER.lab().node(standbys.getFirst());
        busy.asSuperuser("ALTER SYSTEM SET max_standby_streaming_delay = -1");
        busy.asSuperuser("SELECT pg_reload_conf()");
        try (LoadClient load = CLUSTER.load();
                Connection writer = CLUSTER.lab().node(old).connect(Role.APP, "orders");
                Connection reader = busy.connect(Role.APP, "orders")) {
            CLUSTER.awaitWrites(load);
            execute(writer, "CREATE TABLE report AS SELECT 1 AS id");
            Await.until("the table on the standby", TIMEOUT, () -> there(busy));
            reader.setAutoCommit(false);
            execute(reader, "SELECT * FROM report");
            execute(writer, "TRUNCATE report");
            Await.until("replay to wait for the report", TIMEOUT, () -> waits(busy));

            // When
            CLUSTER.lab().kill(old);

            // Then
            Await.until(
                    "another primary", TIMEOUT, () -> !CLUSTER.topology().primary().equals(old));
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        } finally {
            busy.asSuperuser("ALTER SYSTEM RESET max_standby_streaming_delay");
            busy.asSuperuser("SELECT pg_reload_conf()");
        }
        CLUSTER.lab().restart(old);
        Health.await(CLUSTER.lab());
    }

    private static void execute(Connection connection, String statement) throws SQLException {
        try (Statement order = connection.createStatement()) {
            order.execute(statement);
        }
    }

    private static boolean there(PostgresServer node) {
        return isTrue(node, "orders", "SELECT to_regclass('report') IS NOT NULL");
    }

    private static boolean waits(PostgresServer node) {
        return isTrue(
                node,
                "postgres",
                "SELECT wait_event = 'relation' FROM pg_stat_activity WHERE backend_type = 'startup'");
    }

    private static boolean isTrue(PostgresServer node, String database, String question) {
        try (Connection connection = node.connect(Role.CONTROL, database);
                Statement ask = connection.createStatement();
                ResultSet row = ask.executeQuery(question)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            return false;
        }
    }
}

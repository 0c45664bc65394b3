package io.pgbaton.lab.verdict;

import static org.awaitility.Awaitility.await;

import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** Counts from a server's {@code pg_stat_database}, over a number of seconds of its own clock. */
record ServerUsage(double seconds, long logins, long temporaryBytes) {

    private static final String TOTALS =
            "select extract(epoch from now()), sum(sessions), sum(temp_bytes) from pg_stat_database";

    /** Returns what the server counts during the next minute. */
    static ServerUsage ofNextMinute(PostgresServer server) throws SQLException {
        try (Connection connection = server.connect(Role.APP, "orders")) {
            ServerUsage first = read(connection);
            ServerUsage last =
                    await().atMost(Duration.ofMinutes(2))
                            .pollInterval(Duration.ofSeconds(1))
                            .until(
                                    () -> read(connection),
                                    now -> now.seconds - first.seconds >= 60);
            return new ServerUsage(
                    last.seconds - first.seconds,
                    last.logins - first.logins,
                    last.temporaryBytes - first.temporaryBytes);
        }
    }

    private static ServerUsage read(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(TOTALS)) {
            row.next();
            return new ServerUsage(row.getDouble(1), row.getLong(2), row.getLong(3));
        }
    }
}

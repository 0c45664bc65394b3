package io.pgbaton.lab;

import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Runs a query on a lab node as the control role. */
public final class ControlQuery {

    private ControlQuery() {}

    /**
     * Returns the first column of the first row.
     *
     * @throws IllegalStateException if the connection or the query fails
     */
    public static String value(PostgresServer node, String sql) {
        try (Connection connection = node.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw new IllegalStateException(node.name() + ": " + e.getMessage(), e);
        }
    }
}

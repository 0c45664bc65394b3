package io.pgbaton.lab.drill;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Commits named rows that mark points in time, and reads them from the cluster or from a restored
 * copy.
 */
public record MarkerRows(Lab lab) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Returns the data directory for the restored copy. */
    public Path folder() {
        return lab.run().of("restored").resolve("data");
    }

    /** Creates the table if it does not exist. */
    public void create() {
        execute("create table if not exists moments (name text primary key)");
    }

    /** Drops the table on the primary, and thereby on all standbys. */
    public void drop() {
        execute("drop table moments");
    }

    /** Commits a row with the given name on the primary. */
    public void commit(String name) {
        execute("insert into moments values ('" + name + "')");
    }

    /** Waits until the primary has the named row and accepts writes. */
    public void await(String name) {
        Await.until(
                "the primary to accept writes",
                TIMEOUT,
                () -> {
                    try (Connection connection = connection();
                            PreparedStatement update =
                                    connection.prepareStatement(
                                            "update moments set name = name where name = ?")) {
                        update.setString(1, name);
                        return update.executeUpdate() == 1;
                    } catch (SQLException | LabFailure e) {
                        return false;
                    }
                });
    }

    /** Returns the row names in the running cluster. */
    public List<String> live() {
        try (Connection connection = connection();
                Statement select = connection.createStatement();
                ResultSet rows = select.executeQuery("select name from moments order by name")) {
            List<String> names = new ArrayList<>();
            while (rows.next()) {
                names.add(rows.getString(1));
            }
            return names;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /**
     * Returns the row names in the restored copy. Starts, queries and stops the copy as the restore
     * command's output instructs.
     */
    public List<String> restored() {
        String data = folder().toString();
        String bin = lab.programs().folder();
        asOwner(bin + "pg_ctl", "-D", data, "-l", data + "/log", "-w", "start");
        try {
            return asOwner(
                            bin + "psql",
                            "-XAtq",
                            "-h",
                            data,
                            "-c",
                            "select name from moments order by name",
                            "orders")
                    .lines()
                    .toList();
        } finally {
            asOwner(bin + "pg_ctl", "-D", data, "-w", "-m", "fast", "stop");
        }
    }

    private static String asOwner(String... command) {
        return Commands.runAsPostgres("", List.of(command));
    }

    private void execute(String sql) {
        try (Connection connection = connection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private Connection connection() throws SQLException {
        return lab.primary()
                .orElseThrow(
                        () -> new LabFailure("no single node is writable", "Wait for a failover."))
                .connect(Role.APP, "orders");
    }

    private static LabFailure failure(SQLException e) {
        return new LabFailure(
                "a statement failed on the primary: " + e.getMessage(), "See its log.", e);
    }
}

package io.pgbaton.lab.sites;

import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Queries a node's data directly, bypassing the pools. A result is empty if the query fails. */
record NodeData(PostgresServer node) {

    /** Returns a digest of all rows that the clients wrote. */
    Optional<String> clientRows() {
        return ask(
                Role.APP,
                "orders",
                "SELECT md5(string_agg(id::text, ',' ORDER BY id)) FROM pgbaton_load");
    }

    /** Returns all rows of pgbaton.site, the table that records planned site switchovers. */
    Optional<String> siteRows() {
        return ask(
                Role.CONTROL,
                "postgres",
                "SELECT coalesce(string_agg(s::text, ' ' ORDER BY s::text), '') FROM pgbaton.site s");
    }

    /** Returns whether the node is reachable and has none of pgbaton's replication slots. */
    boolean hasNoSlots() {
        return ask(
                        Role.CONTROL,
                        "postgres",
                        "SELECT count(*) FROM pg_replication_slots WHERE starts_with(slot_name, 'pgbaton_')")
                .equals(Optional.of("0"));
    }

    /** Returns whether the node sends WAL to any of the given standbys. */
    boolean feedsAnyOf(List<String> standbys) {
        return ask(
                        Role.CONTROL,
                        "postgres",
                        "SELECT string_agg(application_name, ',') FROM pg_stat_replication")
                .filter(fed -> Stream.of(fed.split(",")).anyMatch(standbys::contains))
                .isPresent();
    }

    /** Returns whether {@code nextval} was called for a sequence in the database postgres. */
    boolean hasUsedSequence(String sequence) {
        return ask(Role.CONTROL, "postgres", "SELECT 1 FROM " + sequence + " WHERE is_called")
                .isPresent();
    }

    /** Creates a table in a commit that does not wait for any standby. */
    void createLocally(String table) throws SQLException {
        try (Connection connection = node.connect(Role.APP, "orders");
                Statement statement = connection.createStatement()) {
            statement.execute("SET synchronous_commit = local");
            statement.execute("CREATE TABLE " + table + " (id int)");
        }
    }

    Optional<Boolean> has(String table) {
        return ask(Role.APP, "orders", "SELECT to_regclass('" + table + "') IS NOT NULL")
                .map("t"::equals);
    }

    /** Returns the copies of earlier data that are kept next to the node's data directory. */
    List<Path> keptFolders() throws IOException {
        try (Stream<Path> beside = Files.list(node.run().of(node.name()))) {
            return beside.filter(path -> path.getFileName().toString().contains("pgbaton-kept"))
                    .toList();
        }
    }

    private Optional<String> ask(Role role, String database, String query) {
        try (Connection connection = node.connect(role, database);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return Optional.ofNullable(row.getString(1));
        } catch (SQLException e) {
            return Optional.empty();
        }
    }
}

package io.pgbaton.lab.postgresfacts;

import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.FileSettings;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.fault.StoppedProcess;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * One real PostgreSQL server. Each query and statement uses a <em>new</em> connection, normally as
 * pgbaton's control role, so it sees the settings that the postmaster has loaded.
 */
record FactsNode(Lab lab, String name) {

    /** Counts the walreceiver processes, whether or not they are connected. */
    private static final String RECEIVERS =
            "select count(*) from pg_stat_activity where backend_type = 'walreceiver'";

    Connection connect(Role role, String database) throws SQLException {
        return lab.node(name).connect(role, database);
    }

    /**
     * Returns the first value of the first row as text, or null for SQL NULL or an empty result.
     */
    @Nullable String ask(String query) {
        try (Connection connection = connect(Role.CONTROL, "postgres")) {
            return ask(connection, query);
        } catch (SQLException e) {
            throw new IllegalStateException(name + ": " + query + ": " + e.getMessage(), e);
        }
    }

    /**
     * Runs a query on an open connection. Returns the first value of the first row as text, or null
     * for SQL NULL or an empty result.
     */
    static @Nullable String ask(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getString(1) : null;
        }
    }

    boolean isTrue(String query) {
        return "t".equals(ask(query));
    }

    private void order(Role role, String database, String statement) {
        try (Connection connection = connect(role, database);
                Statement order = connection.createStatement()) {
            order.execute(statement);
        } catch (SQLException e) {
            throw new IllegalStateException(name + ": " + statement + ": " + e.getMessage(), e);
        }
    }

    /** Executes and commits a statement as the application's role. */
    void write(String statement) {
        order(Role.APP, "orders", statement);
    }

    /** Inserts a row, and returns whether its commit returned or is waiting for a standby. */
    Commit commit() {
        return Commit.on(this);
    }

    /** Writes a setting with {@code ALTER SYSTEM SET}, without reloading the configuration. */
    void set(String setting, String value) {
        alterSystem(setting, "alter system set " + setting + " = " + Sql.literal(value));
    }

    /**
     * Writes a setting, reloads the configuration, and waits until a new connection sees the value.
     */
    void setAndLoad(String setting, String value) {
        set(setting, value);
        reload();
        awaitLoaded(setting, value);
    }

    /**
     * Removes a setting with {@code ALTER SYSTEM RESET}, so that only postgresql.conf defines it.
     * Does not reload.
     */
    void reset(String setting) {
        alterSystem(setting, "alter system reset " + setting);
    }

    private void alterSystem(String setting, String sql) {
        try (Connection control = connect(Role.CONTROL, "postgres");
                Statement statement = control.createStatement()) {
            if (setting.startsWith("pgbaton.")
                    && control.getMetaData().getDatabaseMajorVersion() < 17) {
                statement.execute("reset " + setting);
            }
            statement.execute(sql);
        } catch (SQLException e) {
            throw new AssertionError(sql, e);
        }
    }

    /**
     * Resets a setting to its value in postgresql.conf, reloads, and waits until a new connection
     * sees that value.
     */
    void resetAndLoad(String setting) {
        reset(setting);
        reload();
        awaitLoaded(setting, String.valueOf(inFile(setting)));
    }

    private void awaitLoaded(String setting, String value) {
        await().atMost(FactsLab.TIMEOUT)
                .until(() -> value.equals(ask("select current_setting('" + setting + "')")));
    }

    void reload() {
        ask("select pg_reload_conf()");
    }

    /** Returns a setting's value in the configuration files, whether or not it has been loaded. */
    @Nullable String inFile(String setting) {
        return ask(FileSettings.query(setting));
    }

    /** Returns the node's promise, as stored in its configuration file. */
    @Nullable String promised() {
        return inFile(Promise.SETTING);
    }

    /** Clears primary_conninfo, reloads, and waits until a new connection sees the empty value. */
    void clearPrimaryConninfo() {
        setAndLoad("primary_conninfo", "");
    }

    /** Waits until no walreceiver process is left. */
    void awaitNoReceiver() {
        await().atMost(FactsLab.TIMEOUT).until(() -> "0".equals(receivers()));
    }

    String receivers() {
        return String.valueOf(ask(RECEIVERS));
    }

    /** Returns the status in {@code pg_stat_wal_receiver}, or null if the view has no row. */
    @Nullable String receiverStatus() {
        return ask("select status from pg_stat_wal_receiver");
    }

    int majorVersion() {
        return Integer.parseInt(String.valueOf(ask("show server_version_num"))) / 10_000;
    }

    boolean inRecovery() {
        return isTrue("select pg_is_in_recovery()");
    }

    /** Returns the timeline of a primary, taken from the name of its current WAL segment. */
    int timeline() {
        String segment = String.valueOf(ask("select pg_walfile_name(pg_current_wal_insert_lsn())"));
        return Integer.parseInt(segment.substring(0, 8), 16);
    }

    /** Returns the LSN up to which a primary has flushed WAL. */
    String flushed() {
        return String.valueOf(ask("select pg_current_wal_flush_lsn()"));
    }

    boolean replayedUpTo(String lsn) {
        return isTrue("select pg_last_wal_replay_lsn() >= " + Sql.literal(lsn) + "::pg_lsn");
    }

    boolean receivedUpTo(String lsn) {
        return isTrue("select pg_last_wal_receive_lsn() >= " + Sql.literal(lsn) + "::pg_lsn");
    }

    void pauseReplay() {
        ask("select pg_wal_replay_pause()");
    }

    /**
     * Returns the replay pause state: {@code not paused}, {@code pause requested} or {@code
     * paused}. Returns null after promotion.
     */
    @Nullable String pauseState() {
        return ask("select case when pg_is_in_recovery() then pg_get_wal_replay_pause_state() end");
    }

    /** Requests a promotion without waiting for it. */
    void promote() {
        ask("select pg_promote(false)");
    }

    /** Promotes the node, and waits until it has left recovery. */
    void promoteAndAwait() {
        promote();
        await().atMost(FactsLab.TIMEOUT).until(() -> !inRecovery());
    }

    /**
     * Promotes the node while one of its processes is suspended.
     *
     * @return true if the node has left recovery; false if the promotion waits for that process, as
     *     it can from version 19 on
     */
    boolean promoteDespiteSuspendedProcess() {
        String blocked =
                "select exists (select from pg_stat_activity where backend_type = 'startup' and wait_event = 'ProcSignalBarrier')";
        promote();
        await().atMost(FactsLab.TIMEOUT).until(() -> !inRecovery() || isTrue(blocked));
        return !inRecovery();
    }

    /**
     * Runs a checkpoint. When this returns, the checkpointer has also processed all earlier
     * configuration reloads.
     */
    void checkpoint() {
        lab.node(name).asSuperuser("checkpoint;\n");
    }

    /** Suspends the server process that has the given backend type. */
    StoppedProcess stop(String backendType) {
        return StoppedProcess.of(
                Long.parseLong(
                        String.valueOf(
                                ask(
                                        "select pid from pg_stat_activity where backend_type = "
                                                + Sql.literal(backendType)))));
    }

    /** Suspends the postmaster, but none of its child processes. */
    StoppedProcess stopPostmaster() {
        try {
            Path file = data().resolve("postmaster.pid");
            return StoppedProcess.of(Long.parseLong(Files.readAllLines(file).getFirst()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path data() {
        return lab.run().of(name).resolve("data");
    }
}

package io.pgbaton.lab.postgresfacts;

import static org.awaitility.Awaitility.await;

import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** An application's session that cancels its statements, as a driver does after a timeout. */
final class CancelingClient implements AutoCloseable {

    private final FactsNode node;
    private final Connection connection;
    private final PGConnection session;
    private CompletableFuture<Optional<SQLWarning>> running = new CompletableFuture<>();

    /** Connects with the query protocol {@code simple} or {@code extended}. */
    CancelingClient(FactsNode node, String protocol) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("preferQueryMode", protocol);
        this.node = node;
        this.connection = node.lab().node(node.name()).connect(Role.APP, "orders", properties);
        this.session = connection.unwrap(PGConnection.class);
    }

    /** Runs statements, and returns their first warning. */
    Optional<SQLWarning> execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return Optional.ofNullable(statement.getWarnings());
        }
    }

    /** Starts a statement, and returns once it has this wait event. */
    void start(String sql, String event) {
        running =
                CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return execute(sql);
                            } catch (SQLException e) {
                                throw new CompletionException(e);
                            }
                        },
                        Thread::startVirtualThread);
        await().atMost(FactsLab.TIMEOUT).until(() -> event.equals(waitEvent()));
    }

    /** Sends a cancel request, and returns once the server has signaled the session's process. */
    void cancel() throws SQLException {
        session.cancelQuery();
    }

    /** Waits for the statement that was started, and returns its first warning. */
    Optional<SQLWarning> finish() throws SQLException {
        try {
            return running.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof SQLException failure) {
                throw failure;
            }
            throw e;
        }
    }

    @Nullable String waitEvent() {
        return node.ask(
                "select wait_event from pg_stat_activity where pid = " + session.getBackendPID());
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}

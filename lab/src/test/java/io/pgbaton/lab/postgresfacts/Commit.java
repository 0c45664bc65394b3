package io.pgbaton.lab.postgresfacts;

import static org.awaitility.Awaitility.await;

import io.pgbaton.connect.node.Sql;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;

/** The outcome of a client's commit, determined from the server's state and not from a timeout. */
enum Commit {
    /** The commit was acknowledged to the client. */
    RETURNED,
    /** The commit is waiting for a synchronous standby (wait event SyncRep). */
    WAITS_FOR_STANDBY;

    /**
     * Inserts a row, and polls until the commit has returned or is waiting for a standby. The
     * connection of a waiting commit stays open until the wait ends or the server stops.
     */
    static Commit on(FactsNode node) {
        try {
            Connection client = node.connect(Role.APP, "orders");
            String pid = String.valueOf(FactsNode.ask(client, "select pg_backend_pid()"));
            CompletableFuture<Void> returned =
                    CompletableFuture.runAsync(() -> insert(client), Thread::startVirtualThread);
            await().atMost(FactsLab.TIMEOUT).until(() -> returned.isDone() || waits(node, pid));
            if (!returned.isDone()) {
                return WAITS_FOR_STANDBY;
            }
            returned.join();
            return RETURNED;
        } catch (SQLException e) {
            throw new IllegalStateException(node.name() + " takes no client", e);
        }
    }

    private static void insert(Connection client) {
        try (client;
                Statement statement = client.createStatement()) {
            statement.execute("insert into words values ('hello')");
        } catch (SQLException e) {
            throw new IllegalStateException("the insert failed: " + e.getMessage(), e);
        }
    }

    private static boolean waits(FactsNode node, String pid) {
        return node.isTrue(
                "select exists (select from pg_stat_activity where wait_event = 'SyncRep'"
                        + " and pid = "
                        + Sql.literal(pid)
                        + "::int)");
    }
}

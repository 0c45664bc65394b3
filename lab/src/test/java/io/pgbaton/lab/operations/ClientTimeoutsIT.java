package io.pgbaton.lab.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOperation;
import org.postgresql.copy.CopyOut;

/**
 * Tests that the timeouts of pgbaton's failure detection apply to standbys, and not to
 * applications.
 */
class ClientTimeoutsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ROWS = 40_000;

    /** A result that is larger than all socket buffers on its way. */
    private static final String COPY =
            "copy (select repeat('x', 1000) from generate_series(1, " + ROWS + ")) to stdout";

    @RegisterExtension static final SharedLab CLUSTER = new SharedLab();

    private final Lab lab = CLUSTER.lab();

    @Test
    void shouldKeepClientsThatPauseForLongerThanAStandbyMay() throws Exception {
        // Given
        PostgresServer primary = primary();
        Process backup = startBaseBackup(primary);
        try (Connection direct = primary.connect(Role.APP, "orders");
                Connection pooled = lab.pgbouncer().connect(new Properties());
                Connection consumer =
                        primary.connect(Role.REPLICATION, "postgres", replicationProtocol())) {
            CopyOut fromServer = direct.unwrap(PGConnection.class).getCopyAPI().copyOut(COPY);
            CopyOut fromPool = pooled.unwrap(PGConnection.class).getCopyAPI().copyOut(COPY);
            CopyOperation changes = startLogicalReplication(consumer);

            // When: none of them reads, until the server has waited for all four
            awaitValue(
                    primary,
                    """
                    select count(*) from pg_stat_activity
                     where query ~ '^(copy|BASE_BACKUP|START_REPLICATION SLOT paused)' and state = 'active' and query_start < now() - interval '9 s'
                    """,
                    "4");

            // Then
            assertThat(changes.isActive()).isTrue();
            assertThat(countRows(fromServer)).isEqualTo(ROWS);
            assertThat(countRows(fromPool)).isEqualTo(ROWS);
            backup.getInputStream().transferTo(OutputStream.nullOutputStream());
            assertThat(backup.waitFor()).isZero();
        } finally {
            backup.destroy();
        }
    }

    @Test
    @Tag("long-failover")
    void shouldDisconnectAPoolsClientFromASilentPrimaryInMidStatement() throws SQLException {
        // Given
        PostgresServer old = primary();
        awaitValue(old, "show wal_receiver_timeout", "1min");
        try (Connection pooled = lab.pgbouncer().connect(new Properties());
                Statement statement = pooled.createStatement()) {
            FutureTask<Boolean> running =
                    new FutureTask<>(() -> statement.execute("select pg_sleep(600)"));
            Thread.startVirtualThread(running);
            awaitValue(
                    old, "select count(*) from pg_stat_activity where wait_event = 'PgSleep'", "1");

            // When
            lab.cut(old.name());

            // Then: the keepalives alone would need 90 s
            await().atMost(TIMEOUT).until(running::isDone);
            assertThat(running.exceptionNow()).isInstanceOf(SQLException.class);
        } finally {
            lab.heal(old.name());
        }
        Health.await(lab);
        assertThat(primary()).isNotEqualTo(old);
        awaitValue(primary(), "show wal_receiver_timeout", "1min");
        awaitValue(old, "show wal_receiver_timeout", "3s");
    }

    @Test
    void shouldEndTheWalSenderOfAFrozenStandby() {
        // Given
        String standby = CLUSTER.topology().voters().first();
        primary().asSuperuser("alter system set wal_sender_timeout = 0; select pg_reload_conf();");
        try {
            // When
            lab.freeze(standby);

            // Then
            awaitValue(
                    primary(),
                    "select count(*) from pg_stat_replication where application_name = '"
                            + standby
                            + "'",
                    "0");
        } finally {
            lab.thaw(standby);
            primary()
                    .asSuperuser("alter system reset wal_sender_timeout; select pg_reload_conf();");
        }
    }

    private PostgresServer primary() {
        return lab.node(CLUSTER.topology().primary());
    }

    private Process startBaseBackup(PostgresServer node) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
                        lab.programs().folder() + "pg_basebackup",
                        "--host=" + node.address(),
                        "--username=" + Role.REPLICATION.user(),
                        "--pgdata=-",
                        "--format=tar",
                        "--wal-method=none",
                        "--checkpoint=fast");
        builder.environment().put("PGPASSWORD", node.secrets().password(Role.REPLICATION));
        return builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    private static Properties replicationProtocol() {
        Properties properties = new Properties();
        properties.setProperty("replication", "database");
        properties.setProperty("assumeMinServerVersion", "15");
        properties.setProperty("preferQueryMode", "simple");
        return properties;
    }

    private static CopyOperation startLogicalReplication(Connection consumer) throws SQLException {
        try (Statement statement = consumer.createStatement();
                ResultSet slot =
                        statement.executeQuery(
                                "CREATE_REPLICATION_SLOT paused TEMPORARY LOGICAL test_decoding")) {
            assertThat(slot.next()).isTrue();
        }
        return consumer.unwrap(PGConnection.class)
                .getCopyAPI()
                .copyDual("START_REPLICATION SLOT paused LOGICAL 0/0");
    }

    private static int countRows(CopyOut copy) throws SQLException {
        int rows = 0;
        while (copy.readFromCopy() != null) {
            rows++;
        }
        return rows;
    }

    private static void awaitValue(PostgresServer node, String sql, String value) {
        await().atMost(TIMEOUT)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(
                        () -> assertThat(ControlQuery.value(node, sql)).as(sql).isEqualTo(value));
    }
}

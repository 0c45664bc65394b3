package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that a configuration change that would break a failover is reported while the cluster is
 * still healthy.
 */
@Tag("long-failover")
class ReadinessIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    private static final ReadinessView VIEW = new ReadinessView(CLUSTER);

    /**
     * The primary is checked too: it becomes a standby after a failover, and reads some settings
     * only at startup.
     */
    @Test
    void shouldReportWhatWouldMakeAFailoverFail() {
        // Given
        String primary = CLUSTER.topology().primary();
        List<String> standbys = VIEW.standbys();
        String unfollowed = standbys.getFirst();
        String unwritten = standbys.getLast();
        Map<String, String> changes =
                Map.of(
                        VIEW.data(unfollowed, "pg_hba.conf"), "/replication/d",
                        VIEW.data(unwritten, "postgresql.conf"), "$ a allow_alter_system = off",
                        VIEW.data(primary, "postgresql.conf"),
                                "$ a recovery_target_time = '2026-01-01'\\nmax_worker_processes = 2");

        // When
        changes.forEach((file, change) -> Commands.run("sed", "-i.before", change, file));

        // Then
        try {
            CLUSTER.lab().node(unwritten).asSuperuser("SELECT pg_reload_conf()");
            for (String part :
                    List.of(
                            "has no line for replication by",
                            "set allow_alter_system = on",
                            primary + ": recovery_target_time is set",
                            primary + ": max_worker_processes is 2")) {
                VIEW.awaitAlert(part);
            }
            assertThat(VIEW.refusal(unfollowed))
                    .contains("has no line for replication by " + Role.REPLICATION.user());
            assertThat(VIEW.refusal(unwritten)).contains("cannot store a setting");
        } finally {
            changes.keySet().forEach(file -> Commands.run("mv", file + ".before", file));
            CLUSTER.lab().node(unwritten).asSuperuser("SELECT pg_reload_conf()");
        }
        VIEW.awaitNoAlert();
        assertThat(VIEW.dryRun(unfollowed)).contains(unfollowed);
    }

    /** The control role has its own statement_timeout, which must not hide the server's setting. */
    @Test
    void shouldReportHowAStandbyDiffersFromThePrimaryUntilThatIsDeclared() {
        // Given
        String different = VIEW.standbys().getFirst();
        String alike = VIEW.standbys().getLast();
        Map<String, String> changes =
                Map.of(
                        VIEW.data(different, "pg_hba.conf"), "/orders/d",
                        VIEW.data(different, "postgresql.conf"), "$ a statement_timeout = '1min'",
                        VIEW.data(alike, "postgresql.conf"),
                                "$ a work_mem = 7MB\\ntimezone = 'Etc/UTC'");

        // When
        VIEW.primary().asSuperuser("SELECT pg_create_logical_replication_slot('cdc', 'pgoutput')");
        changes.forEach((file, change) -> Commands.run("sed", "-i.before", change, file));

        // Then
        try {
            reloadAll();
            assertThat(VIEW.refusal(different))
                    .contains("would refuse role app in database orders");
            assertThat(VIEW.dryRun(alike)).contains("slot cdc would be lost");
            VIEW.awaitAlert(different + ": statement_timeout is '60000ms', but '0' on the primary");
            assertThat(VIEW.status())
                    .contains("slot cdc would be lost")
                    .doesNotContain("work_mem", "timezone");

            LabAdoption.reapply(
                    CLUSTER.lab(),
                    yaml ->
                            yaml
                                    + "  allowedDifferences: ['slot:cdc', 'pg_hba.conf:app', statement_timeout@%s]\n"
                                            .formatted(different));
            VIEW.awaitNoAlert();
        } finally {
            VIEW.primary().asSuperuser("SELECT pg_drop_replication_slot('cdc')");
            changes.keySet().forEach(file -> Commands.run("mv", file + ".before", file));
            reloadAll();
            LabAdoption.reapply(CLUSTER.lab(), yaml -> yaml);
        }
    }

    @Test
    void shouldReportAPoolThatDoesNotResetItsConnections() {
        // When
        setReset(0);

        // Then
        try {
            Await.until(
                    "the finding",
                    TIMEOUT,
                    () ->
                            VIEW.dryRun(VIEW.standbys().getFirst())
                                    .contains("server_reset_query_always"));
            VIEW.awaitAlert("PgBouncer rw passes a client's settings");
        } finally {
            setReset(1);
        }
        VIEW.awaitNoAlert();
    }

    private static void setReset(int value) {
        String pool = CLUSTER.lab().pgbouncer().name();
        Commands.run(
                "sed",
                "-i",
                "/^server_reset_query_always/s/.$/" + value + "/",
                CLUSTER.lab().run().of(pool).resolve("pgbouncer.ini").toString());
        CLUSTER.lab().signal(pool, "HUP");
    }

    private static void reloadAll() {
        CLUSTER.lab().nodes().forEach(node -> node.asSuperuser("SELECT pg_reload_conf()"));
    }

    @Test
    void shouldRecloneANodeWhoseWalIsGone() {
        // Given
        String away = VIEW.standbys().getFirst();
        PostgresServer primary = CLUSTER.lab().node(CLUSTER.topology().primary());
        LabAdoption.reapply(CLUSTER.lab(), yaml -> yaml + "  rejoin: { reclone: automatic }\n");
        CLUSTER.lab().stop(away);
        primary.asSuperuser("ALTER SYSTEM SET max_slot_wal_keep_size = '1MB'");
        primary.asSuperuser("ALTER SYSTEM SET wal_keep_size = 0");
        primary.asSuperuser("SELECT pg_reload_conf()");
        Await.until(
                "its slot to be lost",
                TIMEOUT,
                () -> {
                    writeWal(primary);
                    return lost(primary);
                });

        // When
        CLUSTER.lab().restart(away);

        // Then
        Await.until("a new copy with a slot of its own", TIMEOUT, () -> !lost(primary));
        Health.await(CLUSTER.lab());
        primary.asSuperuser("ALTER SYSTEM RESET max_slot_wal_keep_size");
        primary.asSuperuser("ALTER SYSTEM RESET wal_keep_size");
        primary.asSuperuser("SELECT pg_reload_conf()");
        LabAdoption.reapply(CLUSTER.lab(), yaml -> yaml);
        Health.await(CLUSTER.lab());
    }

    /** Returns whether the primary has a replication slot whose WAL has been removed. */
    private static boolean lost(PostgresServer primary) {
        try (Connection connection = primary.connect(Role.CONTROL, "postgres");
                Statement ask = connection.createStatement();
                ResultSet row =
                        ask.executeQuery(
                                "SELECT count(*) FROM pg_replication_slots WHERE wal_status = 'lost'")) {
            return row.next() && row.getInt(1) > 0;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void writeWal(PostgresServer primary) {
        primary.asSuperuser(
                "SELECT pg_logical_emit_message(false, '', ''); SELECT pg_switch_wal();");
        primary.asSuperuser("CHECKPOINT");
    }
}

package io.pgbaton.lab.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that a rolling restart applies a setting that requires a restart to every node while
 * clients write.
 */
class RollingRestartIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    private static Lab lab;

    @BeforeAll
    static void takeLab() {
        lab = ADOPTED.lab();
    }

    @Test
    void shouldApplyASettingToEveryNodeAndLoseNothing() throws SQLException {
        // Given
        Topology before = ADOPTED.topology();
        lab.nodes()
                .forEach(node ->
                        node.asSuperuser(
                                "alter system set max_files_per_process = 900;\n"
                                        + "select pg_reload_conf();\n"));
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(LabAdoption.cli(lab, "restart", "--dry-run"))
                                .contains("pg1", "pg2", "pg3", "in this order"));

        // When
        String reported;
        try (LoadClient load = ADOPTED.load()) {
            reported = LabAdoption.cli(lab, "restart");
            ADOPTED.assertWritesGoOn(load, ADOPTED.topology().primary());
        }

        // Then
        assertThat(reported).contains("every node is back in sync");
        assertThat(ADOPTED.topology().primary()).isNotEqualTo(before.primary());
        for (PostgresServer node : lab.nodes()) {
            assertThat(show(node, "max_files_per_process")).as(node.name()).isEqualTo("900");
        }
        assertThat(ADOPTED.topology().rule().voters()).hasSize(2);
    }

    @Test
    void shouldRefuseToStopANodeThatWouldNotStartAgain() throws IOException {
        // Given
        String standby = ADOPTED.topology().rule().voters().first();
        Path data = lab.run().of(standby).resolve("data");
        Path settings = data.resolve("postgresql.conf");
        Path access = data.resolve("pg_hba.conf");
        String settingsBefore = Files.readString(settings);
        String accessBefore = Files.readString(access);
        Optional<Long> pid = lab.pid(standby);
        try {
            Files.writeString(
                    settings,
                    settingsBefore
                            + """
                            shared_preload_libraries = 'auto_explain, "$libdir/pg_stat_statements", nosuch'
                            work_mem = 'plenty'
                            ssl = on
                            ssl_cert_file = 'missing.crt'
                            ssl_key_file = 'PG_VERSION'
                            """);
            Files.writeString(access, accessBefore + "host all all\n");

            // When
            String refusal = refusal("restart", "--node", standby);

            // Then
            assertThat(refusal)
                    .contains(
                            standby + " would not come back",
                            "library nosuch is not installed",
                            "work_mem",
                            "pg_hba.conf line",
                            "missing.crt",
                            "ssl_key_file: PG_VERSION is not")
                    .doesNotContain("auto_explain", "pg_stat_statements");
            assertThat(lab.pid(standby)).isEqualTo(pid);
        } finally {
            Files.writeString(settings, settingsBefore);
            Files.writeString(access, accessBefore);
        }
    }

    @Test
    @Tag("long-maintenance")
    void shouldLowerALimitThatWasChangedByHand() throws SQLException {
        // Given
        String primary = ADOPTED.topology().primary();
        String original = show(lab.node(primary), "max_locks_per_transaction");
        setLocks("set max_locks_per_transaction = 32");
        await().atMost(TIMEOUT)
                .ignoreException(LabFailure.class)
                .untilAsserted(() ->
                        assertThat(LabAdoption.cli(lab, "restart", "--dry-run"))
                                .contains("pg1", "pg2", "pg3", "in place"));

        // When
        LabAdoption.cli(lab, "restart");

        // Then
        assertThat(ADOPTED.topology().primary()).isEqualTo(primary);
        for (PostgresServer node : lab.nodes()) {
            assertThat(show(node, "max_locks_per_transaction")).as(node.name()).isEqualTo("32");
        }

        // When: the limit is raised again
        setLocks("reset max_locks_per_transaction");
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(LabAdoption.cli(lab, "restart", "--dry-run"))
                                .contains("pg1", "pg2", "pg3"));
        LabAdoption.cli(lab, "restart");

        // Then
        for (PostgresServer node : lab.nodes()) {
            assertThat(show(node, "max_locks_per_transaction")).as(node.name()).isEqualTo(original);
        }
    }

    @Test
    @Tag("long-maintenance")
    void shouldCheckWhatItCanWithTheGrantsOfAnEarlierRelease() {
        // Given
        PostgresServer primary = lab.node(ADOPTED.topology().primary());
        PostgresServer standby = lab.node(ADOPTED.topology().rule().voters().first());
        primary.asSuperuser("ALTER FUNCTION pgbaton.unusable_files() RENAME TO hidden");
        try {
            // When
            standby.asSuperuser(
                    "ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements, auto_explain");
            String installed =
                    LabAdoption.cli(lab, "restart", "--dry-run", "--node", standby.name());
            standby.asSuperuser("ALTER SYSTEM SET shared_preload_libraries = nosuch");
            String missing = refusal("restart", "--node", standby.name());

            // Then
            assertThat(installed).contains("in this order", "were not checked");
            assertThat(missing).contains("no extension nosuch is installed");
        } finally {
            standby.asSuperuser("ALTER SYSTEM RESET shared_preload_libraries");
            primary.asSuperuser("ALTER FUNCTION pgbaton.hidden() RENAME TO unusable_files");
        }
    }

    private static void setLocks(String how) {
        lab.nodes()
                .forEach(node ->
                        node.asSuperuser("alter system " + how + ";\nselect pg_reload_conf();\n"));
    }

    @Test
    void shouldRefuseToStopAStandbyThatCouldNotLogInAgain() {
        // Given
        String standby = ADOPTED.topology().rule().voters().first();
        String passFile = lab.node(standby).secrets().passFile().toString();

        // When
        Commands.run("chmod", "644", passFile);

        // Then
        try {
            assertThat(refusal("restart", "--node", standby))
                    .contains(standby + " would not come back", "no password supplied");
        } finally {
            Commands.run("chmod", "600", passFile);
        }
    }

    private static String refusal(String... command) {
        try {
            return "not refused: " + LabAdoption.cli(lab, command);
        } catch (LabFailure e) {
            return e.advice();
        }
    }

    private static String show(PostgresServer node, String setting) throws SQLException {
        try (Connection connection = node.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("show " + setting)) {
            row.next();
            return row.getString(1);
        }
    }
}

package io.pgbaton.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.host.Commands;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code pgbaton check} reports a streaming standby that is configured differently, and
 * so would not serve clients as the primary does.
 */
class StandbyComparisonIT {

    private static final String SUPERUSER = "host=10.77.0.1 user=postgres";

    @Test
    void shouldNameWhatAStandbyLacksUntilThatIsDeclared() {
        try (UnmanagedServers servers = UnmanagedServers.of(17)) {
            // Given
            UnmanagedServer db1 = servers.primary("archive_mode = on", "archive_command = 'true'");
            db1.sql("create database shop", "create role web", "grant web to app");
            servers.standby(db1, "archive_mode = off", "statement_timeout = '1min'");
            String libraries = db1.file("libraries").toString();
            Commands.run(
                    "install",
                    "-D",
                    "/usr/lib/postgresql/17/lib/autoinc.so",
                    libraries + "/counter.so");
            db1.set("dynamic_library_path", libraries + ":$libdir");
            db1.sql(
                    "\\c shop",
                    "create function counter() returns trigger language c as 'counter', 'autoinc'");
            db1.append("pg_hba.conf", "host /^sh +web 192.0.2.0/24 scram-sha-256");

            // When
            CheckResult checked = servers.check(SUPERUSER);
            CheckResult declared =
                    servers.check(
                            SUPERUSER,
                            "--allow-difference=pg_hba.conf:app,library:counter",
                            "--allow-difference=archive_mode@db2",
                            "--allow-difference=statement_timeout");

            // Then
            assertThat(checked.status()).isEqualTo(1);
            assertThat(checked.outputAsLine())
                    .contains(
                            "critical db2: its pg_hba.conf would refuse role app in database shop",
                            "critical db2: lacks the library counter, which database shop uses",
                            "warning db2: archive_mode is 'off', but 'on' on the primary",
                            "warning db2: statement_timeout is '60000ms'",
                            "--allow-difference library:counter");
            assertThat(declared.outputAsLine())
                    .contains("db2 could take over")
                    .doesNotContain("--allow-difference");
        }
    }
}

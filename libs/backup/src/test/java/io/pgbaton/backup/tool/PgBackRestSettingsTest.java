package io.pgbaton.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.StandbyServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PgBackRestSettingsTest {

    @Test
    void shouldIgnoreAllServersButTheFirst(@TempDir Path directory) throws IOException {
        // Given
        Path file = directory.resolve("pgbackrest.conf");
        Files.writeString(
                file,
                """
                [global]
                pg1-host-ca-file=/ca.crt
                [orders]
                pg1-path=/data
                pg2-path=/data
                  pg2-host = db2
                #pg3-host=db3
                db12-port=5433
                """);

        // When / Then
        assertThat(new PgBackRestSettings(file, Map.of()).oneServerOptions())
                .containsExactly("--reset-db12-port", "--reset-pg2-host", "--reset-pg2-path");
    }

    /** pgbaton specifies the second server itself, and overrides the file's settings for it. */
    @Test
    void shouldReachAStandbyAsTheFirstServerIsReached(@TempDir Path directory) throws IOException {
        // Given
        Path file = directory.resolve("pgbackrest.conf");
        Files.writeString(
                file,
                """
                [global]
                pg1-host-ca-file=/ca.crt
                pg1-host-cert-file = /all.crt
                [orders]
                pg1-host=db1
                pg1-host-cert-file=/orders.crt
                pg2-path=/nowhere
                pg2-user=somebody
                pg3-host=db3
                [other]
                pg1-host-ca-file=/other.crt
                """);
        PgBackRestSettings settings =
                new PgBackRestSettings(file, Map.of("PGBACKREST_PG1_HOST_KEY_FILE", "/key"));

        // When
        List<String> command =
                settings.twoServerOptions(
                        "orders", new StandbyServer("pg3", "10.0.0.3", 5433, "/data", "/run"));

        // Then
        assertThat(command)
                .containsExactlyInAnyOrder(
                        "--reset-pg2-user",
                        "--reset-pg3-host",
                        "--pg2-host-type=tls",
                        "--pg2-host=10.0.0.3",
                        "--pg2-port=5433",
                        "--pg2-path=/data",
                        "--pg2-socket-path=/run",
                        "--pg2-host-ca-file=/ca.crt",
                        "--pg2-host-cert-file=/orders.crt",
                        "--pg2-host-key-file=/key");
    }

    @Test
    void shouldReadTheDirectoryThatTheEnvironmentNames(@TempDir Path directory) throws IOException {
        // Given
        Path file = Files.createFile(directory.resolve("pgbackrest.conf"));
        Path more = Files.createDirectory(directory.resolve("more"));
        Files.writeString(more.resolve("nodes.conf"), "[orders]\npg2-host=db2\n");

        // When
        PgBackRestSettings settings =
                new PgBackRestSettings(
                        file, Map.of("PGBACKREST_CONFIG_INCLUDE_PATH", more.toString()));

        // Then
        assertThat(settings.configOptions())
                .containsExactly("--config=" + file, "--config-include-path=" + more);
        assertThat(settings.oneServerOptions()).containsExactly("--reset-pg2-host");
    }

    @Test
    void shouldPassOnSettingsButNotCommandOptionsFromTheEnvironment() {
        // Given
        Map<String, String> ours =
                Map.of(
                        "PGBACKREST_REPO1_CIPHER_PASS", "secret",
                        "PGBACKREST_PG1_HOST_CERT_FILE", "/crt",
                        "PGBACKREST_PROCESS_MAX", "4",
                        "PGBACKREST_PG2_HOST", "db2",
                        "PGBACKREST_TYPE", "incr",
                        "PGBACKREST_SET", "latest",
                        "PGBACKREST_REPO", "2",
                        "PGBACKREST_STANZA", "other",
                        "PGHOST", "db1");

        // When / Then
        assertThat(new PgBackRestSettings(Path.of("/conf"), ours).environment())
                .containsOnlyKeys(
                        "PGBACKREST_REPO1_CIPHER_PASS",
                        "PGBACKREST_PG1_HOST_CERT_FILE",
                        "PGBACKREST_PROCESS_MAX");
    }
}

package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class BaseBackupTest {

    private final ClusterSpec spec = ClusterSpecReader.read(Samples.YAML, "cluster.yaml");
    @TempDir private Path directory;
    private PostgresTools tools;

    @BeforeEach
    void theProgramsFolder() {
        tools = new PostgresTools(directory);
        new ScriptedPrograms(directory).define("psql", ScriptedPrograms.LAYOUT);
    }

    @Test
    void shouldReportProgressWhileItRuns() throws Exception {
        // Given: a pg_basebackup that waits until the test has read its progress
        program(
                """
                echo '     7/23021 kB (0%), 0/1 tablespace (/data/base/5/1249)' >&2
                echo ' 9899/23021 kB (43%), 0/1 Tablespace' >&2
                while [ ! -e "$(dirname "$0")/looked" ]; do sleep 0.05; done\
                """);

        // When
        CompletableFuture<Boolean> copied = CompletableFuture.supplyAsync(this::copy);
        await().until(() -> Integer.valueOf(43).equals(tools.backupPercent()));
        Files.createFile(directory.resolve("looked"));

        // Then
        assertThat(copied.get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(tools.backupPercent()).isNull();
    }

    @Test
    void shouldFailIfTheProgramFails() throws IOException {
        // Given
        program("echo 'pg_basebackup: error: no such host' >&2; exit 1");

        // Then
        assertThat(copy()).isFalse();
        assertThat(tools.backupPercent()).isNull();
    }

    private boolean copy() {
        return tools.baseBackup(
                directory.resolve("copy"), Volumes.NONE, spec.nodeOrThrow("pg2"), spec);
    }

    private void program(String does) {
        new ScriptedPrograms(directory).define("pg_basebackup", does);
    }
}

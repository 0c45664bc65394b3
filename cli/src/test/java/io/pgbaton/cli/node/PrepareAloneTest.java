package io.pgbaton.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cli.Samples;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.cluster.store.StoredSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that {@code node prepare} never moves a data directory that a server or another run is
 * using.
 */
class PrepareAloneTest {

    @TempDir private Path folder;
    private final CommandConsole console = new CommandConsole();
    private Path data;

    @BeforeEach
    void anOldPrimary() throws IOException {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW))
                .put(Key.topology("orders"), Samples.topology());
        data = Files.createDirectory(folder.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
    }

    @Test
    void shouldLeaveTheDataToAServerThatWasStartedMeanwhile() throws IOException {
        // Given
        Path bin = Files.createDirectory(folder.resolve("bin"));
        Path psql = bin.resolve("psql");
        Files.writeString(
                psql,
                """
                #!/bin/sh
                cd '%s'
                tail --pid=%d -f /dev/null >/dev/null 2>&1 &
                echo $! >postmaster.pid
                """
                        .formatted(data, ProcessHandle.current().pid()));
        assertThat(psql.toFile().setExecutable(true)).isTrue();

        // When
        int exit = prepare("--reclone", "--bin", bin.toString());

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .endsWith("pgbaton: a server is running on " + data + "; stop it first\n");
        assertThat(data.resolve("PG_VERSION")).hasContent("17\n");
    }

    @Test
    void shouldWaitForAnotherRunAndLeaveItsWorkAsItIs() throws IOException {
        // Given
        Optional<DataDirectoryLock> another = new DataDirectory(data).lock();
        console.whileWaiting =
                () -> {
                    made(data.resolve("standby.signal"));
                    another.orElseThrow().close();
                };

        // When
        int exit = prepare();

        // Then
        assertThat(exit).isZero();
        assertThat(console.err())
                .isEqualTo(
                        """
                        pgbaton: pg1 is waiting: another run of node prepare is using its data directory
                        pgbaton: pg1 starts unchanged: it is a standby; the coordinator will point it to the primary
                        """);
        assertThat(data.resolve("PG_VERSION")).hasContent("17\n");
    }

    @Test
    void shouldReportWhyEtcdDeniesAccess() {
        // Given
        made(data.resolve("standby.signal"));
        console.store.away(new StoreAccessDenied("127.0.0.1:2379 asks for a user", null));
        console.whileWaiting = () -> console.store.away(false);

        // When
        int exit = prepare();

        // Then
        assertThat(exit).isZero();
        assertThat(console.err())
                .startsWith("pgbaton: pg1 is waiting: etcd: 127.0.0.1:2379 asks for a user;");
    }

    private static void made(Path file) {
        try {
            Files.createFile(file);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private int prepare(String... more) {
        String[] words = {"node", "prepare", "--node", "pg1", "--data", data.toString()};
        String[] all = java.util.Arrays.copyOf(words, words.length + more.length);
        System.arraycopy(more, 0, all, words.length, more.length);
        return console.run(all);
    }
}

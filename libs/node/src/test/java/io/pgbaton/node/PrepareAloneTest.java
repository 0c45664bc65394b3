package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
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

    @TempDir private Path directory;
    private final TestHost host = new TestHost();
    private Path data;

    @BeforeEach
    void anOldPrimary() throws IOException {
        host.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", Samples.NOW))
                .put(Key.topology("orders"), Samples.topology());
        data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
    }

    @Test
    void shouldLeaveTheDataToAServerThatWasStartedMeanwhile() throws IOException {
        // Given
        Path bin = directory.resolve("bin");
        new ScriptedPrograms(bin)
                .define(
                        "psql",
                        """
                        cd '%s' || exit
                        tail --pid=%d -f /dev/null >/dev/null 2>&1 &
                        echo $! >postmaster.pid
                        """
                                .formatted(data, ProcessHandle.current().pid()));

        // When
        int exit = host.prepare(new PrepareOptions("pg1", data, bin, true, false));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(host.messages())
                .endsWith("a server is running on " + data + "; stop it first\n");
        assertThat(data.resolve("PG_VERSION")).hasContent("17\n");
    }

    @Test
    void shouldWaitForAnotherRunAndLeaveItsWorkAsItIs() throws IOException {
        // Given
        Optional<DataDirectoryLock> another = new DataDirectory(data).lock();
        host.whileWaiting =
                () -> {
                    made(data.resolve("standby.signal"));
                    another.orElseThrow().close();
                };

        // When
        int exit = prepare();

        // Then
        assertThat(exit).isZero();
        assertThat(host.messages())
                .isEqualTo(
                        """
                        pg1 is waiting: another run of node prepare is using its data directory
                        pg1 starts unchanged: it is a standby; the coordinator will point it to the primary
                        """);
        assertThat(data.resolve("PG_VERSION")).hasContent("17\n");
    }

    @Test
    void shouldReportWhyEtcdDeniesAccess() {
        // Given
        made(data.resolve("standby.signal"));
        host.store.away(new StoreAccessDenied("127.0.0.1:2379 asks for a user", null));
        host.whileWaiting = () -> host.store.away(false);

        // When
        int exit = prepare();

        // Then
        assertThat(exit).isZero();
        assertThat(host.messages())
                .startsWith("pg1 is waiting: etcd: 127.0.0.1:2379 asks for a user;");
    }

    private static void made(Path file) {
        try {
            Files.createFile(file);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private int prepare() {
        return host.prepare("pg1", data, null);
    }
}

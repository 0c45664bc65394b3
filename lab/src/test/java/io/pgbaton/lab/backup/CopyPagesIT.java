package io.pgbaton.lab.backup;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.pgbaton.backup.restore.CopyVerifier;
import io.pgbaton.backup.restore.Restored;
import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests page verification on a cluster without data checksums, as Debian's packages create it. The
 * lab's own cluster has checksums enabled.
 */
class CopyPagesIT {

    private static final String BIN = "/usr/lib/postgresql/17/bin/";

    private final Path data = Path.of("/tmp/pgbaton-copy-" + ProcessHandle.current().pid());

    @AfterEach
    void remove() {
        Commands.run("rm", "-rf", data.toString());
    }

    @Test
    void shouldReportNoDamageForIntactRows() throws IOException {
        // Given
        Commands.runAsPostgres(
                "", List.of(BIN + "initdb", "--pgdata=" + data, "--username=postgres"));
        Files.writeString(
                data.resolve("postgresql.conf"),
                "listen_addresses = ''\nunix_socket_directories = '%s'\n".formatted(data),
                StandardOpenOption.APPEND);
        Restored copy =
                new Restored(
                        data,
                        "20261222-142714F",
                        1,
                        null,
                        null,
                        Duration.ZERO,
                        "postgres",
                        BIN + "pg_ctl",
                        List.of());

        // Then
        assertThatCode(() -> CopyVerifier.check(copy)).doesNotThrowAnyException();
    }
}

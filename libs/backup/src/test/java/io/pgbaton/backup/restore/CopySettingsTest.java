package io.pgbaton.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.InstalledPostgres;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.host.Program;
import io.pgbaton.backup.host.ServerPrograms;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopySettingsTest {

    /**
     * PostgreSQL refuses a max_wal_size below two segments as soon as it reads the control file.
     */
    @Test
    void shouldFitMaxWalSizeToLargeSegments(@TempDir Path directory) throws IOException {
        // Given
        ServerPrograms programs = InstalledPostgres.orSkip();
        CopyOwner.chown(directory);
        Path data = directory.resolve("data");
        Program.Result made =
                Program.run(
                        List.of(
                                programs.path("initdb"),
                                "--pgdata=" + data,
                                "--wal-segsize=64",
                                "--no-sync"));
        assertThat(made.succeeded()).as(made.output()).isTrue();

        // When
        new CopySettings(data)
                .configureRecovery(RecoveryTarget.LATEST, "current", programs.segmentSize(data));

        // Then
        Program.Result started =
                Program.run(
                        List.of(
                                programs.path("postgres"),
                                "-D",
                                data.toString(),
                                "-C",
                                "shared_memory_size"));
        assertThat(started.succeeded()).as(started.output()).isTrue();
    }
}

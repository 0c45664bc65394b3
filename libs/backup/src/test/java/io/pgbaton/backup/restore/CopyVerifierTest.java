package io.pgbaton.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.InstalledPostgres;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.host.Program;
import io.pgbaton.backup.host.ServerPrograms;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopyVerifierTest {

    /** Without data checksums, which is the default in PostgreSQL 17, the check reads every row. */
    @ParameterizedTest
    @ValueSource(strings = {"--data-checksums", "--no-instructions"})
    void shouldDetectATableWhoseFileIsMissing(String option, @TempDir Path directory)
            throws IOException {
        // Given
        ServerPrograms programs = InstalledPostgres.orSkip();
        CopyOwner.chown(directory);
        Path data = directory.resolve("data");
        Program.Result made =
                Program.run(
                        List.of(
                                programs.path("initdb"),
                                "--pgdata=" + data,
                                "--username=ada",
                                "--no-sync",
                                option));
        assertThat(made.succeeded()).as(made.output()).isTrue();
        CopySettings settings = new CopySettings(data);
        settings.configureRecovery(RecoveryTarget.LATEST, "current", programs.segmentSize(data));
        settings.clearRecoverySettings();
        Files.delete(data.resolve("recovery.signal"));
        Restored copy =
                new Restored(
                        data,
                        "the backup",
                        1,
                        null,
                        null,
                        Duration.ZERO,
                        "ada",
                        "pg_ctl",
                        List.of());

        // When / Then
        CopyVerifier.check(copy);
        Files.delete(data.resolve("base/5/2613"));
        assertThatThrownBy(() -> CopyVerifier.check(copy))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("pg_largeobject in database postgres has no file");
    }
}

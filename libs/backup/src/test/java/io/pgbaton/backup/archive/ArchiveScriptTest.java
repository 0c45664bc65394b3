package io.pgbaton.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the {@code pgbaton-archive} script in a simulated data directory. */
class ArchiveScriptTest {

    private static final Path SCRIPT = Path.of("../../share/pgbaton-archive").toAbsolutePath();

    @TempDir Path data;

    /** The script's exit status and output. */
    private record Ended(int status, String output) {}

    @BeforeEach
    void setUpPrimaryOfEpochThree() throws IOException {
        Files.createDirectories(data.resolve("pg_wal/archive_status"));
        Files.createDirectories(data.resolve("pg_replslot/pgbaton_3_pg2"));
        settings("3 2", "3_77");
    }

    @Test
    void shouldArchiveItsOwnTimeline() throws Exception {
        // When
        Ended ended = archive("00000002000000000000000A", "echo", "push");

        // Then
        assertThat(ended)
                .isEqualTo(new Ended(0, "push " + data + "/pg_wal/00000002000000000000000A\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 3_77, no sealed epoch has let this node archive",
        "3 2, 4_99, epoch 4 is not sealed here",
        "2 2, 3_77, epoch 3 is not sealed here",
        "3 1, 3_77, timeline 2 is not sealed",
    })
    void shouldNotArchiveUntilTheEpochIsSealed(String granted, String promised, String reason)
            throws Exception {
        // Given
        settings(granted, promised);

        // When
        Ended ended = archive("00000002000000000000000A", "echo", "push");

        // Then
        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.output()).contains(reason).doesNotContain("push");
    }

    @Test
    void shouldNotArchiveFromACopyOfThePrimary() throws Exception {
        // Given
        Files.delete(data.resolve("pg_replslot/pgbaton_3_pg2"));

        // When
        Ended ended = archive("00000002000000000000000A", "echo", "push");

        // Then
        assertThat(ended.output()).contains("this is a copy of the primary of epoch 3");
    }

    @Test
    void shouldArchiveWalThatTheDeadPrimaryHadNotArchived() throws Exception {
        // Given
        for (String file :
                List.of(
                        "000000010000000000000008",
                        "000000010000000000000009",
                        "00000002000000000000000A",
                        "00000001.history")) {
            Files.createFile(data.resolve("pg_wal/" + file));
            Files.createFile(data.resolve("pg_wal/archive_status/" + file + ".done"));
        }
        Files.createFile(data.resolve("pg_wal/archive_status/000000010000000000000001.done"));

        // When
        Ended ended = archive("00000002.history", "true");

        // Then
        assertThat(ended.status()).isZero();
        assertThat(data.resolve("pg_wal/archive_status").toFile().list())
                .containsExactlyInAnyOrder(
                        "000000010000000000000008.ready",
                        "000000010000000000000009.ready",
                        "00000002000000000000000A.done",
                        "00000001.history.ready",
                        "000000010000000000000001.done");
    }

    /**
     * pgBackRest exits with 45 if the repository already has the segment with different content.
     */
    @ParameterizedTest
    @CsvSource({
        "000000010000000000000009, 45, 0",
        "000000010000000000000009, 82, 82",
        "00000002000000000000000A, 45, 45",
    })
    void shouldTreatAnEarlierTimelinesSegmentAsArchivedIfTheRepositoryHasIt(
            String file, int tool, int status) throws Exception {
        // When
        Ended ended = archive(file, "sh", "-c", "exit " + tool);

        // Then
        assertThat(ended.status()).isEqualTo(status);
    }

    /** The shell stands in for the process that pgBackRest leaves behind in asynchronous mode. */
    @Test
    void shouldStopOnlyItsOwnBackgroundArchiverWhenTheEpochEnds() throws Exception {
        // Given
        Process own = backgroundArchiver(data);
        Process other = backgroundArchiver(data.resolve("other"));
        settings("3 2", "4_99");

        // When
        archive("00000002000000000000000A", "true");

        // Then
        own.getOutputStream().close();
        other.getOutputStream().close();
        assertThat(own.waitFor()).isEqualTo(128 + 15);
        assertThat(other.waitFor()).isZero();
    }

    private static Process backgroundArchiver(Path of) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", "read -r _ || :", "archive-push:async");
        builder.environment().put("PGDATA", of.toString());
        return builder.start();
    }

    private void settings(String granted, String promised) throws IOException {
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "# Do not edit this file manually!\n"
                        + (granted.isEmpty() ? "" : "pgbaton.archive = '" + granted + "'\n")
                        + "pgbaton.promised = '"
                        + promised
                        + "'\n");
    }

    private Ended archive(String file, String... command) throws Exception {
        List<String> arguments =
                new ArrayList<>(List.of("sh", SCRIPT.toString(), "pg_wal/" + file));
        arguments.addAll(List.of(command));
        Process process =
                new ProcessBuilder(arguments)
                        .directory(data.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), output);
    }
}

package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how a node's external tablespace and WAL directories are checked and cleared for a base
 * backup.
 */
class VolumesTest {

    @TempDir private Path directory;

    @Test
    void shouldDeleteThisServersFilesAndLeaveTheRest() throws IOException {
        // Given
        Path data = Files.createDirectories(directory.resolve("data"));
        Path space = Files.createDirectories(directory.resolve("space"));
        Path log = Files.createDirectories(directory.resolve("log"));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
        Files.createDirectories(space.resolve("PG_17_202406281/5"));
        Files.createDirectories(space.resolve("PG_16_202307071/5"));
        Files.writeString(log.resolve("000000010000000000000001"), "");
        Files.writeString(log.resolve("000000010000000000000002.past-fork"), "");
        Files.createDirectories(log.resolve("walg_data"));
        Files.createDirectories(log.resolve("invoices"));
        Files.createDirectories(data.resolve("pg_tblspc"));
        Files.createSymbolicLink(data.resolve("pg_tblspc/16400"), space);
        Files.createSymbolicLink(data.resolve("pg_wal"), log);
        Path noted = directory.resolve("noted");
        Volumes.of(data).write(noted);

        // When: the data directory has been deleted
        DataFiles.deleteRecursively(data);
        Volumes volumes = Volumes.read(noted);
        volumes.deleteServerFiles();

        // Then
        assertThat(volumes.wal()).isEqualTo(Optional.of(log));
        assertThat(log.toFile().list()).containsExactly("invoices");
        assertThat(space).isDirectoryContaining("glob:**PG_16*");
        assertThat(space).isDirectoryNotContaining("glob:**PG_17*");
    }

    /**
     * In a data directory that was copied as files, the link still points to the original's WAL
     * directory.
     */
    @Test
    void shouldRefuseADirectoryThatARunningServerUses() throws IOException {
        // Given
        Path log = Files.createDirectories(directory.resolve("log"));
        Path living = Files.createDirectories(directory.resolve("living"));
        Path copy = Files.createDirectories(directory.resolve("copy"));
        for (Path data : List.of(living, copy)) {
            Files.writeString(data.resolve("PG_VERSION"), "17\n");
            Files.createSymbolicLink(data.resolve("pg_wal"), log);
        }
        Volumes volumes = Volumes.of(copy);
        volumes.requireUnusedByOtherServers(copy);
        Process server = new ProcessBuilder("sleep", "infinity").directory(living.toFile()).start();

        // When / Then
        try {
            volumes.requireUnusedByOtherServers(living);
            assertThatThrownBy(() -> volumes.requireUnusedByOtherServers(copy))
                    .isInstanceOf(PreparationException.class)
                    .hasMessageStartingWith(
                            log + " is also used by the running server on " + living);
        } finally {
            server.destroyForcibly();
        }
    }
}

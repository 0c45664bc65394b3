package io.pgbaton.backup.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillDirectoryTest {

    @TempDir private Path parent;

    @Test
    void shouldRemoveOnlyWhatItCreated() throws IOException {
        // Given
        Path invoices = Files.createDirectories(parent.resolve("orders/data"));
        Path unmarked = Files.createDirectories(parent.resolve("pgbaton-drill-of-mine"));

        // When
        try (DrillDirectory directory = DrillDirectory.createIn(parent)) {
            Files.createDirectories(directory.data());
        }

        // Then
        assertThat(invoices).exists();
        assertThat(parent).isDirectoryNotContaining(this::of);
        assertThat(unmarked).exists();
    }

    @Test
    void shouldKeepADirectoryThatAnotherDrillIsUsing() throws IOException {
        try (DrillDirectory first = DrillDirectory.createIn(parent)) {
            // Given
            Path data = Files.createDirectories(first.data());

            // When
            try (DrillDirectory second = DrillDirectory.createIn(parent)) {
                Files.createDirectories(second.data());

                // Then
                assertThat(second.data()).isNotEqualTo(data);
                assertThat(data).exists();
            }
            assertThat(data).exists();
        }
    }

    @Test
    void shouldRemoveWhatAKilledProcessHasLeft() throws IOException {
        // Given
        Path left = Files.createDirectories(parent.resolve("pgbaton-drill-7"));
        Files.createFile(left.resolve("pgbaton-drill"));

        // When
        DrillDirectory.createIn(parent).close();

        // Then
        assertThat(left).doesNotExist();
    }

    @Test
    void shouldKeepADirectoryThatAUserCopiedWithItsMarkerFile() throws IOException {
        // Given
        Path copied = Files.createDirectories(parent.resolve("pgbaton-drill-kept"));
        Files.writeString(
                copied.resolve("pgbaton-drill"), parent.resolve("pgbaton-drill-7").toString());

        // When
        DrillDirectory.createIn(parent).close();

        // Then
        assertThat(copied).exists();
    }

    /** If the lock were lost, another scheduler on this host would delete the directory. */
    @Test
    void shouldStayLockedWhileThisProcessCreatesAnotherDirectory() throws IOException {
        try (DrillDirectory first = DrillDirectory.createIn(parent)) {
            // Given
            Path mark = first.data().resolveSibling("pgbaton-drill");

            // When
            DrillDirectory.createIn(parent).close();

            // Then
            assertThat(Files.readString(Path.of("/proc/locks")))
                    .contains(":" + Files.getAttribute(mark, "unix:ino") + " ");
        }
    }

    private boolean of(Path directory) {
        return directory.getFileName().toString().matches("pgbaton-drill-\\d+");
    }
}

package io.pgbaton.backup.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that this version reads the marker files of released versions. Their names and texts are
 * samples, and must not change. {@code DIRECTORY} stands for the path of the marked directory.
 */
class StoredMarkersTest {

    private static final String COPY_OF_0_2_0 = "A copy that pgbaton restore has made.\n";
    private static final String COPY_OF_0_3_0 =
            """
            Its place: DIRECTORY
            A copy that pgbaton restore has made. It has:
            global
            """;

    @TempDir private Path parent;

    @ParameterizedTest
    @ValueSource(strings = {COPY_OF_0_2_0, COPY_OF_0_3_0})
    void shouldRecognizeARestoredCopy(String marker) throws IOException {
        // Given
        Path data = mark("copy", "pgbaton-restored", marker);
        Files.createDirectory(data.resolve("global"));

        // When, then
        assertThat(new RestoreDirectories(data).requireReplaceable()).isTrue();
    }

    @Test
    void shouldReadWhichFilesBelongToACopy() throws IOException {
        // Given
        Path data = mark("copy", "pgbaton-restored", COPY_OF_0_3_0);
        Files.createFile(data.resolve("notes.txt"));

        // When, then
        assertThatThrownBy(new RestoreDirectories(data)::requireReplaceable)
                .hasMessageContaining("notes.txt");
    }

    @Test
    void shouldRecognizeAnInterruptedRestore() throws IOException {
        // Given
        Path data = parent.resolve("copy");
        Files.createDirectories(data.resolve("global"));
        mark("copy.tablespaces", "pgbaton-unpacking", "pgbaton restore writes to " + data + ".\n");

        // When, then
        assertThat(new RestoreDirectories(data).requireReplaceable()).isTrue();
    }

    @Test
    void shouldRemoveAnAbandonedDrill() throws IOException {
        // Given
        Path left = mark("pgbaton-drill-7", "pgbaton-drill", "DIRECTORY");

        // When
        DrillDirectory.createIn(parent).close();

        // Then
        assertThat(left).doesNotExist();
    }

    private Path mark(String name, String file, String text) throws IOException {
        Path directory = Files.createDirectory(parent.resolve(name)).toRealPath();
        Files.writeString(directory.resolve(file), text.replace("DIRECTORY", directory.toString()));
        return directory;
    }
}

package io.pgbaton.lab.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the playbook updates a file that it writes on every run, and that administrators edit
 * between runs.
 */
class WrittenFileTest {

    private static final String TEXT = "listen = all\ntimeout = 3\n\nlog = off\nusers = 100\n";

    @TempDir private Path directory;

    private Path file = Path.of("");

    @BeforeEach
    void aFirstRun() throws Exception {
        file = directory.resolve("made/settings.conf");
        assertThat(write(TEXT)).isEqualTo(new Run(0, List.of(file.toString())));
        assertThat(write(TEXT)).isEqualTo(new Run(0, List.of()));
    }

    @Test
    void shouldPreserveManualEdits() throws Exception {
        // Given
        String theirs = TEXT.replace("off", "on") + "own = yes\n";
        Files.writeString(file, theirs);

        // When
        Run run = write(TEXT);

        // Then
        assertThat(run).isEqualTo(new Run(0, List.of()));
        assertThat(file).hasContent(theirs);
    }

    @Test
    void shouldMergeItsOwnChangesWithManualEdits() throws Exception {
        // Given
        Files.writeString(file, TEXT + "own = yes\n");

        // When
        Run run = write(TEXT.replace("all", "10.0.0.1"));

        // Then
        assertThat(run.status()).isZero();
        assertThat(file).hasContent(TEXT.replace("all", "10.0.0.1") + "own = yes\n");
    }

    @Test
    void shouldNameAndRefuseAConflictUntilItIsMergedManually() throws Exception {
        // Given
        String theirs = TEXT.replace("= 3", "= 9");
        Files.writeString(file, theirs);
        String next = TEXT.replace("= 3", "= 5");
        Path wanted = Path.of(file + ".wanted");

        // When
        Run refused = write(next);

        // Then
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.output().getFirst()).startsWith(file + " was not updated");
        assertThat(file).hasContent(theirs);
        assertThat(wanted).hasContent(next);

        // When
        Files.delete(wanted);
        Run merged = write(next);

        // Then
        assertThat(merged).isEqualTo(new Run(0, List.of()));
        assertThat(file).hasContent(theirs);
    }

    @Test
    void shouldKeepAFileOfUnknownOriginNextToItsOwn() throws Exception {
        // Given
        Path found = directory.resolve("found.conf");
        Files.writeString(found, "older = yes\n");
        file = found;

        // When
        Run run = write(TEXT);

        // Then
        assertThat(run.output())
                .containsExactly(
                        found.toString(), "the previous content was saved in " + found + ".before");
        assertThat(found).hasContent(TEXT);
        assertThat(Path.of(found + ".before")).hasContent("older = yes\n");
    }

    private record Run(int status, List<String> output) {}

    private Run write(String text) throws IOException, InterruptedException {
        String script =
                Path.of("../ansible/roles/written/files/write.sh").toAbsolutePath().toString();
        String kept = directory.resolve("kept").toString();
        Process process =
                new ProcessBuilder("sh", script, file.toString(), "", "", "0640", "", kept, "")
                        .redirectErrorStream(true)
                        .start();
        try (var stdin = process.getOutputStream()) {
            stdin.write(text.getBytes(StandardCharsets.UTF_8));
        }
        List<String> output =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
        return new Run(process.waitFor(), output);
    }
}

package io.pgbaton.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests cluster files with the encodings, line endings and multiple documents that editors produce.
 */
class SavedFilesTest {

    @TempDir Path directory;

    private final CommandConsole console = new CommandConsole();

    @ParameterizedTest
    @CsvSource({"EFBBBF, UTF-8", "FFFE, UTF-16LE", "FEFF, UTF-16BE"})
    void shouldUseTheEncodingOfTheByteOrderMark(String mark, String charset) throws IOException {
        // Given
        Path file = save(mark, Samples.YAML, Charset.forName(charset));

        // When
        int exit = console.run("apply", "-f", file.toString(), "--wait", "0s");

        // Then
        assertThat(exit).isZero();
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value().yaml())
                .isEqualTo(Samples.YAML);
    }

    @Test
    void shouldReadWindowsLineEndings() throws IOException {
        // Given
        Path file = save("", Samples.YAML.replace("\n", "\r\n"), StandardCharsets.UTF_8);

        // When
        int exit = console.run("apply", "-f", file.toString(), "--wait", "0s");

        // Then
        assertThat(exit).isZero();
    }

    @Test
    void shouldApplyEachDocumentOfAFile() throws IOException {
        // Given
        String receiver =
                """
                apiVersion: pgbaton.io/v1
                kind: Receiver
                metadata: { name: chat }
                spec: { format: slack, urlFile: /run/url }
                """;
        Path file = save("", Samples.YAML + "---\n" + receiver, StandardCharsets.UTF_8);

        // When
        int exit = console.run("apply", "-f", file.toString(), "--wait", "0s");

        // Then
        assertThat(exit).isZero();
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value().yaml())
                .isEqualTo(Samples.YAML);
        assertThat(console.out()).contains("cluster orders stored", "receiver chat stored");
    }

    @Test
    void shouldApplyNoDocumentIfOneIsInvalid() throws IOException {
        // Given
        Path file = save("", Samples.YAML + "---\nkind: Receiver\n", StandardCharsets.UTF_8);

        // When
        int exit = console.run("apply", "-f", file.toString(), "--wait", "0s");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.store.get(Key.spec("orders"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', UTF-16LE", "'', UTF-16BE", "FEFF00, UTF-16BE", "80, UTF-8"})
    void shouldExplainHowToSaveAFileThatIsNotText(String mark, String charset) throws IOException {
        // Given
        Path file = save(mark, Samples.YAML, Charset.forName(charset));

        // When
        int exit = console.run("apply", "-f", file.toString());

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo("pgbaton: " + file + " is not UTF-8 text; save it as UTF-8\n");
    }

    private Path save(String mark, String text, Charset charset) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(HexFormat.of().parseHex(mark));
        content.writeBytes(text.getBytes(charset));
        return Files.write(directory.resolve("saved.yaml"), content.toByteArray());
    }
}

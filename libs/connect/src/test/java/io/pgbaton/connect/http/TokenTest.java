package io.pgbaton.connect.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenTest {

    private final AtomicLong nanos = new AtomicLong();
    private @TempDir Path directory;
    private Path file;

    @BeforeEach
    void aToken() throws IOException {
        file = Files.createFile(directory.resolve("token"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(file, "first\n");
    }

    @Test
    void shouldPickUpANewTokenSoonWithoutReadingTheFileInBetween() throws IOException {
        // Given
        Token token = new Token(file, nanos::get);
        Files.writeString(file, "second\n");

        // When
        String immediately = token.current();
        nanos.addAndGet(Duration.ofMillis(1_001).toNanos());
        String later = token.current();

        // Then
        assertThat(immediately).isEqualTo("first");
        assertThat(later).isEqualTo("second");
    }

    @Test
    void shouldKeepTheOldTokenWhileTheFileIsMissing() throws IOException {
        // Given
        Token token = new Token(file, nanos::get);
        Files.delete(file);

        // When
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());

        // Then
        assertThat(token.current()).isEqualTo("first");
    }

    @Test
    void shouldReportWhatIsWrongWithTheFile() throws IOException {
        Path missing = directory.resolve("missing");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Token(missing))
                .withMessage(
                        missing + ": does not exist; put the token in this file, with mode 0600");

        Files.writeString(file, "two words\n");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Token(file))
                .withMessageContaining("openssl rand -hex 32")
                .withMessageNotContaining("two words");
    }
}

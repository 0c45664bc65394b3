package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordFileTest {

    @TempDir Path directory;

    @Test
    void shouldReadTheFirstLine() throws IOException {
        // Given
        Path file = file("control", "se cret \r\nsomething else\n", "rw-------");

        // When
        String password = PasswordFile.read(file);

        // Then
        assertThat(password).isEqualTo("se cret ");
    }

    /** PowerShell and Windows editors write a byte-order mark at the start of the file. */
    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldNotTreatAByteOrderMarkAsPartOfThePassword(String charset) throws IOException {
        // Given
        Path file = file("control", "", "rw-------");
        Files.write(file, "\ufeffse\u00e4cret\r\n".getBytes(Charset.forName(charset)));

        // When, Then
        assertThat(PasswordFile.read(file)).isEqualTo("se\u00e4cret");
    }

    @Test
    void shouldRefuseAFileThatOthersMayRead() throws IOException {
        // Given
        Path file = file("control", "secret\n", "rw-rw----");

        // When / Then
        assertThatThrownBy(() -> PasswordFile.read(file))
                .isInstanceOf(UnusablePasswordFile.class)
                .hasMessage(
                        file + ": has group or world access (rw-rw----); run: chmod 0600 " + file);
    }

    @Test
    void shouldRefuseAFileThatTheWorldMayRead() throws IOException {
        // Given
        Path file = file("control", "secret\n", "rw----r--");

        // When / Then
        assertThatThrownBy(() -> PasswordFile.read(file))
                .hasMessage(
                        file + ": has group or world access (rw----r--); run: chmod 0600 " + file)
                .hasMessageNotContaining("secret");
    }

    /**
     * Kubernetes mounts a secret as owned by root and group-readable for a pod that does not run as
     * root.
     */
    @Test
    void shouldAcceptAGroupReadableFileOwnedByRoot() {
        assertThat(PasswordFile.isRootOwnedGroupReadable(0, mode("r--r-----"))).isTrue();
        assertThat(PasswordFile.isRootOwnedGroupReadable(0, mode("rw-rw----"))).isFalse();
        assertThat(PasswordFile.isRootOwnedGroupReadable(0, mode("r--r--r--"))).isFalse();
        assertThat(PasswordFile.isRootOwnedGroupReadable(999, mode("r--r-----"))).isFalse();
    }

    private static Set<PosixFilePermission> mode(String text) {
        return PosixFilePermissions.fromString(text);
    }

    @Test
    void shouldSuggestARemedyForAMissingFile() {
        // Given
        Path file = directory.resolve("none");

        // When / Then
        assertThatThrownBy(() -> PasswordFile.read(file))
                .isInstanceOf(UnusablePasswordFile.class)
                .hasMessage(
                        file + ": does not exist; put the password in this file, with mode 0600");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*:*:*:pgbaton:secret\n", "10.0.0.1:9898:pgbaton:secret\n"})
    void shouldRefuseAFileInPgpassFormat(String content) throws IOException {
        // Given
        Path file = file("control", content, "rw-------");

        // When, Then
        assertThatThrownBy(() -> PasswordFile.read(file))
                .hasMessageContaining("is in .pgpass format")
                .hasMessageNotContaining("secret");
    }

    @Test
    void shouldRefuseAnEmptyFile() throws IOException {
        // Given
        Path file = file("pool", "\n", "rw-------");

        // When / Then
        assertThatThrownBy(() -> PasswordFile.read(file))
                .isInstanceOf(UnusablePasswordFile.class)
                .hasMessage(file + ": is empty; put the password in its first line");
    }

    private Path file(String name, String content, String mode) throws IOException {
        Path file = Files.writeString(directory.resolve(name), content);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}

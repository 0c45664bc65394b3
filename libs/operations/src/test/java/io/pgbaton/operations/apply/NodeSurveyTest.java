package io.pgbaton.operations.apply;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that a dry run reports an unusable password file without connecting to any node. */
class NodeSurveyTest {

    @TempDir Path directory;

    private final NodeSurvey survey =
            new NodeSurvey((address, login, timeout) -> {
                throw new AssertionError("asked " + address);
            });

    @Test
    void shouldReportAMissingPasswordFile() {
        // Given
        Path file = directory.resolve("control");

        // When, Then
        assertThatThrownBy(() -> survey.plan(spec(file), null))
                .isInstanceOf(UnusablePasswordFile.class)
                .hasMessage(
                        file + ": does not exist; put the password in this file, with mode 0600");
    }

    @Test
    void shouldReportAWorldReadablePasswordFile() throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("control"), "secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        // When, Then
        assertThatThrownBy(() -> survey.plan(spec(file), null))
                .isInstanceOf(UnusablePasswordFile.class)
                .hasMessageContaining("run: chmod 0600 " + file)
                .hasMessageNotContaining("secret");
    }

    private static ClusterSpec spec(Path control) {
        String yaml = ClusterFileTest.YAML.replace("/run/secrets/control", control.toString());
        return ClusterSpecReader.read(yaml, "a test");
    }
}

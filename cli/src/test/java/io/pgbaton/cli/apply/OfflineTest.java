package io.pgbaton.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.store.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OfflineTest {

    private static final String RECEIVER =
            """
            ---
            apiVersion: pgbaton.io/v1
            kind: Receiver
            metadata: { name: on-call }
            spec: { urlFile: /nowhere/on-call.url, secretFile: /nowhere/on-call.secret }
            """;

    @TempDir Path directory;

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void noEtcd() {
        console.store.away(true);
    }

    @Test
    void shouldReadEachDocumentWithoutEtcdAndReportWhatWasNotChecked() throws IOException {
        // Given
        String file = file(Samples.YAML + RECEIVER);

        // When
        int exit = console.run("apply", "-f", file, "--offline");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .startsWith(
                        "cluster orders reads; the document is valid, and nothing was contacted or stored\n")
                .contains("  not checked: conflicts with the current configuration")
                .contains(
                        "receiver on-call reads; ",
                        "  not checked: whether alerts can be delivered");
        assertThat(console.run("apply", "-f", file, "--dry-run")).isEqualTo(1);
    }

    @Test
    void shouldListWhatWasNotCheckedInJson() throws IOException {
        // When
        int exit = console.run("apply", "-f", file(Samples.YAML), "--offline", "--json");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out()).contains("\"cluster\" : \"orders\"", "\"notChecked\" : [");
    }

    @Test
    void shouldReportNothingAsValidIfALaterDocumentIsInvalid() throws IOException {
        // Given
        String file = file(Samples.YAML + RECEIVER.replace("urlFile", "urlFil"));

        // When
        int exit = console.run("apply", "-f", file, "--offline");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.out()).isEmpty();
        assertThat(console.err()).contains("urlFil: unknown key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--dry-run", "--recover=orders", "--tool=ansible", "--site=a"})
    void shouldRefuseOptionsThatNeedEtcd(String option) throws IOException {
        // When
        int exit = console.run("apply", "-f", file(Samples.YAML), "--offline", option);

        // Then
        assertThat(exit).isEqualTo(2);
        assertThat(console.err()).contains("--offline cannot be combined with --dry-run");
    }

    private String file(String text) throws IOException {
        return Files.writeString(directory.resolve("cluster.yaml"), text).toString();
    }
}

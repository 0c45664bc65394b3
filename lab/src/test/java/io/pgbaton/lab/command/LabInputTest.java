package io.pgbaton.lab.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests that invalid options are rejected before any server starts. */
class LabInputTest {

    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"-1", "0", "2", "5"})
    void shouldStartThreeNodesOrFour(String nodes) {
        // Given
        LabOptions options = new LabOptions();
        new CommandLine(options).parseArgs("--nodes", nodes);

        // When / Then
        assertThatThrownBy(options::start)
                .isInstanceOf(LabFailure.class)
                .hasMessageStartingWith("--nodes " + nodes + ": ");
    }

    @Test
    void shouldNotMeasureWithoutServices() {
        // Given
        LabOptions options = new LabOptions();
        new CommandLine(options).parseArgs("--no-services");

        // When / Then
        assertThatThrownBy(options::requireServices).isInstanceOf(LabFailure.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "0", "51", "500", "2.5", "many"})
    void shouldReportTheAllowedNumberOfClustersInOneLine(String clusters) {
        // Given
        RestCommand rest = new RestCommand();
        new CommandLine(rest).parseArgs("--clusters", clusters);

        // When / Then
        assertThatThrownBy(rest::call)
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        reported -> {
                            assertThat(reported.what())
                                    .startsWith("--clusters " + clusters)
                                    .endsWith(": specify a number from 1 to 50");
                            assertThat(reported.advice()).isEmpty();
                        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"--colocated", "--no-services", "--regions=80ms"})
    void shouldMeasureIdleUsageOnlyWithEachServerOnItsOwnHost(String option) {
        // Given
        RestCommand rest = new RestCommand();
        new CommandLine(rest).parseArgs(option);

        // When / Then
        assertThatThrownBy(rest::call)
                .isInstanceOf(LabFailure.class)
                .hasMessageStartingWith("bench rest needs pgbaton's services");
    }

    @Test
    void shouldRejectAnUnwritableResultsPath() {
        assertThatThrownBy(() -> JsonFile.check(directory.resolve("none/results.json")))
                .isInstanceOf(LabFailure.class)
                .hasMessageContaining(directory.resolve("none") + " is not a writable directory");
        assertThatThrownBy(() -> JsonFile.check(directory))
                .isInstanceOf(LabFailure.class)
                .hasMessageContaining("is a directory");
    }

    @Test
    void shouldWriteResultsToTheRequestedPath() throws IOException {
        // Given
        Path file = directory.resolve("results.json");
        JsonFile json = new JsonFile();
        new CommandLine(json).parseArgs("--json", file.toString());

        // When
        json.check();
        json.write(() -> "{}\n");

        // Then
        assertThat(Files.readString(file)).isEqualTo("{}\n");
    }

    @Test
    void shouldWriteNoResultsFileIfNoneWasRequested() {
        // Given
        JsonFile json = new JsonFile();

        // When / Then
        assertThatCode(json::check).doesNotThrowAnyException();
        json.write(() -> {
            throw new AssertionError("nobody reads it");
        });
    }
}

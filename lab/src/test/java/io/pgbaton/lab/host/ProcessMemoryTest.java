package io.pgbaton.lab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessMemoryTest {

    private @TempDir Path directory;

    @Test
    void shouldReadTheLineWithExactlyTheGivenFieldName() throws IOException {
        // Given
        Path rollup =
                Files.writeString(
                        directory.resolve("smaps_rollup"),
                        """
                        55d0e75c3000-7ffe68e20000 ---p 00000000 00:00 0                [rollup]
                        Rss:                1624 kB
                        Pss_Dirty:           112 kB
                        Pss:                 334 kB
                        """);

        // When / Then
        assertThat(new ProcFile(rollup).kibibytes("Pss")).isEqualTo(334);
        assertThat(new ProcFile(rollup).kibibytes("Swap")).isZero();
    }

    @Test
    void shouldReportTheMemoryOfARunningProcess() {
        // When
        ProcessMemory own = ProcessMemory.of(ProcessHandle.current().pid()).orElseThrow();

        // Then
        assertThat(own.proportional()).isPositive();
        assertThat(own.largest()).isPositive();
    }

    @Test
    void shouldReportNothingForAProcessThatHasExited() throws IOException, InterruptedException {
        // Given
        Process process = new ProcessBuilder("true").start();
        process.waitFor();

        // When
        Optional<ProcessMemory> memory = ProcessMemory.of(process.pid());

        // Then
        assertThat(memory).isEmpty();
    }
}

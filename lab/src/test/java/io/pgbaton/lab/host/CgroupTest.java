package io.pgbaton.lab.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CgroupTest {

    private @TempDir Path directory;

    @Test
    void shouldReportTheSumOfUserAndSystemCpuTime() throws IOException {
        // Given
        Files.writeString(
                directory.resolve("cpu.stat"),
                """
                usage_usec 619320
                user_usec 396908
                system_usec 222411
                nice_usec 0
                """);

        // When
        Duration time = new Cgroup(directory).processorTime();

        // Then
        assertThat(time).isEqualTo(Duration.ofNanos(619_320_000));
    }

    @Test
    void shouldReportZeroUsageIfTheCgroupDoesNotExist() {
        // When
        Duration time = new Cgroup(directory.resolve("none")).processorTime();

        // Then
        assertThat(time).isZero();
    }
}

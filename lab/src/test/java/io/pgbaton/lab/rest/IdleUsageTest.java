package io.pgbaton.lab.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.host.Cgroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdleUsageTest {

    private @TempDir Path directory;

    @Test
    void shouldSumTheUsageOfAComponentsHosts() throws IOException {
        // Given
        Part part = new Part("etcd", List.of(host("etcd1", 300_000), host("etcd2", 900_000)));

        // When
        Duration used = part.processorTime();

        // Then
        assertThat(used).isEqualTo(Duration.ofMillis(1200));
    }

    @Test
    void shouldReportCpuAsAShareOfOneCoreAndMemory() throws IOException {
        // Given
        Part part = new Part("etcd", List.of(host("etcd1", 0), host("etcd2", 0)));

        // When
        Cost cost = part.cost(Duration.ofSeconds(90), Duration.ofSeconds(60));

        // Then
        assertThat(cost.part()).isEqualTo("etcd");
        assertThat(cost.corePercent()).isEqualTo(150);
        assertThat(cost.memory()).isPositive();
        assertThat(cost.largest()).isPositive();
    }

    @Test
    void shouldUseTheLargestProcessOfSeveralComponents() {
        // When
        Cost all =
                Cost.together("all", List.of(new Cost("a", 1, 100, 80), new Cost("b", 2, 50, 50)));

        // Then
        assertThat(all).isEqualTo(new Cost("all", 3, 150, 80));
    }

    @Test
    void shouldDivideTheExtraUsageAmongTheAdditionalClusters() {
        // Given
        IdleUsage one = new IdleUsage(1, List.of(new Cost("a", 10, 100, 80)), List.of());
        IdleUsage five = new IdleUsage(5, List.of(new Cost("a", 30, 120, 88)), List.of());

        // When
        List<Cost> each = five.eachFurther(one);

        // Then
        assertThat(each).containsExactly(new Cost("a", 5, 5, 2));
    }

    /** Creates a fake cgroup that contains this test's process and reports the given CPU time. */
    private Cgroup host(String name, long micros) throws IOException {
        Path host = Files.createDirectory(directory.resolve(name));
        Files.writeString(host.resolve("cpu.stat"), "usage_usec " + micros + "\n");
        Files.writeString(host.resolve("cgroup.procs"), ProcessHandle.current().pid() + "\n");
        return new Cgroup(host);
    }
}

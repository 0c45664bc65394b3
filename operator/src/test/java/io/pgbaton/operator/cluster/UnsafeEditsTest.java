package io.pgbaton.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.operations.apply.ClusterFile;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ClusterFileText;
import io.pgbaton.operator.resource.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnsafeEditsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    max_connections: 300 |                 | max_connections: 200
                    max_connections: 300 |                 | work_mem: 8MB
                    work_mem: 8MB        |                 | max_worker_processes: 4, max_connections: 50
                    max_connections: 300 | max_connections | max_connections: 400
                    max_connections: 300 | max_connections | max_connections: 300, work_mem: 8MB
                    max_connections: 300 | max_connections | max_worker_processes: 16
                    wal_level: Logical   | wal_level       | wal_level: replica
                    """)
    void shouldAcceptWhatOneRollingRestartCompletes(
            String before, @Nullable String pending, String next) {
        assertThatCode(() -> edit(before, pending, next)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    max_connections: 300 |                 | max_worker_processes: 16                      | raises max_worker_processes and lowers max_connections
                    max_connections: 300 | max_connections | max_connections: 300, max_worker_processes: 4 | restarted with the new max_connections
                    wal_level: Logical   |                 | work_mem: 8MB                                 | set it to logical
                    """)
    void shouldRefuseWhatItCannotComplete(
            String before, @Nullable String pending, String next, String message) {
        assertThatThrownBy(() -> edit(before, pending, next)).hasMessageContaining(message);
    }

    @Test
    void shouldKnowTheDefaultOfEveryLimit() throws IOException {
        assertThat(UnsafeEdits.DEFAULT_LIMITS).containsOnlyKeys(Parameters.LIMITS);
        assertThat(Files.readAllLines(Path.of("../k8s/base/postgresql.conf")))
                .filteredOn(line -> Parameters.LIMITS.stream().anyMatch(line::startsWith))
                .isNotEmpty()
                .isSubsetOf(
                        Parameters.LIMITS.stream()
                                .map(name -> name + " = " + UnsafeEdits.DEFAULT_LIMITS.get(name))
                                .toList());
    }

    private static void edit(String before, @Nullable String pending, String next) {
        UnsafeEdits.requireRestartable(
                spec("parameters: { " + before + " }"),
                spec("parameters: { " + next + " }"),
                List.of(
                        new ParameterReport.Node(
                                "orders-0",
                                Stream.ofNullable(pending).toList(),
                                new TreeMap<>(),
                                null)),
                "orders-0");
    }

    private static ClusterSpec spec(String fields) {
        Blueprint blueprint = new Blueprint(Resources.orders(fields), Resources.INSTALLATION);
        return ClusterFile.read(ClusterFileText.of(blueprint, blueprint.sides().active()), "test")
                .spec();
    }
}

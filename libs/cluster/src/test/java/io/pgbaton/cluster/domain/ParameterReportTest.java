package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.ParameterReport.Node;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ParameterReportTest {

    @Test
    void shouldMatchOnlyANodeThatWasCheckedAndHasNoDifference() {
        // When, Then
        assertThat(pending("pg1").matches()).isTrue();
        assertThat(pending("pg1", "shared_buffers").matches()).isFalse();
        assertThat(drifted("pg1", "work_mem is 1MB").matches()).isFalse();
        assertThat(unchecked("pg1").matches()).isFalse();
    }

    @Test
    void shouldGroupTheNodesThatDifferInTheSameWay() {
        // Given
        ParameterReport report =
                new ParameterReport(
                        new TreeMap<>(),
                        List.of(
                                unchecked("pg1"),
                                pending("pg2", "max_connections", "shared_buffers"),
                                drifted("pg3", "work_mem is 1MB"),
                                pending("pg4", "max_connections", "shared_buffers"),
                                drifted("pg5", "work_mem is 2MB"),
                                drifted("pg6", "work_mem is 1MB"),
                                pending("pg7", "shared_buffers"),
                                pending("pg8")));

        // When
        List<String> lines = report.lines();

        // Then
        assertThat(lines)
                .containsExactly(
                        "drift on pg3, pg6: work_mem is 1MB",
                        "drift on pg5: work_mem is 2MB",
                        "restart pending on pg2, pg4: max_connections, shared_buffers; run pgbaton restart",
                        "restart pending on pg7: shared_buffers; run pgbaton restart",
                        "not checked on pg1: connection refused");
    }

    private static Node pending(String node, String... parameters) {
        return new Node(node, List.of(parameters), new TreeMap<>(), null);
    }

    private static Node drifted(String node, String message) {
        return new Node(node, List.of(), new TreeMap<>(Map.of("work_mem", message)), null);
    }

    private static Node unchecked(String node) {
        return new Node(node, List.of(), new TreeMap<>(), "connection refused");
    }
}

package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParametersTest {

    @Test
    void shouldKeepEachValueAsItIsWritten() {
        // Given
        String yaml =
                MinimalFile.with("parameters: { TimeZone: UTC, jit: off, a.b: 010, c: 1.10 }");

        // When
        ClusterSpec spec = ClusterSpecReader.read(yaml, "cluster.yaml");

        // Then
        assertThat(spec.parameters())
                .isEqualTo(Map.of("timezone", "UTC", "jit", "off", "a.b", "010", "c", "1.10"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Synchronous_Standby_Names: x   | is managed by pgbaton itself
                    pgbaton.promised: x            | is managed by pgbaton itself
                    recovery_target_time: x        | is managed by pgbaton itself
                    a = 1; drop table t: x         | is not a parameter name
                    jit: on, JIT: off              | is set twice
                    max_connections: 5             | at least 25
                    max_locks_per_transaction: 0x9 | use a decimal integer
                    work_mem: [1]                  | a single value is expected
                    log_line_prefix: "a\\nb"       | must be one line
                    shared_preload_libraries: ""   | has an empty item
                    """)
    void shouldRefuse(String entries, String reason) {
        // Given
        String yaml = MinimalFile.with("parameters: { " + entries + " }");

        // When, Then
        assertThatThrownBy(() -> ClusterSpecReader.read(yaml, "cluster.yaml"))
                .isInstanceOf(InvalidSpec.class)
                .hasMessageContaining("spec.parameters.")
                .hasMessageContaining(reason);
    }
}

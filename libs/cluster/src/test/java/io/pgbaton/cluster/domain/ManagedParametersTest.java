package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.ManagedParameters.Entry;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ManagedParametersTest {

    private final ManagedParameters parameters =
            ManagedParameters.NONE
                    .with("shared_buffers", new Entry("1TB", "128MB", "out of memory"))
                    .with("work_mem", new Entry("8MB", null, null));

    @Test
    void shouldReportADeclaredValueThatKeptTheNodeFromStarting() {
        // When
        Map<String, String> rejections =
                parameters.rejections("pg2", Map.of("shared_buffers", "1TB", "work_mem", "8MB"));

        // Then
        assertThat(rejections).containsOnlyKeys("shared_buffers");
        assertThat(rejections.get("shared_buffers"))
                .contains("shared_buffers = 1TB", "pg2", "out of memory");
    }

    @Test
    void shouldNotReportAValueThatIsNoLongerDeclared() {
        // When, Then
        assertThat(parameters.rejections("pg2", Map.of("shared_buffers", "1GB"))).isEmpty();
        assertThat(parameters.rejections("pg2", Map.of())).isEmpty();
    }
}

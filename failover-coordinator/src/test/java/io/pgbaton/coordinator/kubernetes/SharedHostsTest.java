package io.pgbaton.coordinator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SharedHostsTest {

    @Test
    void shouldReportASharedHostOnce() {
        // Given
        SharedHosts shared = new SharedHosts();
        Map<String, String> hosts = Map.of("pg1", "a", "pg2", "a", "pg3", "b");

        // When, Then
        assertThat(shared.newlyShared(hosts)).isEqualTo(Map.of("a", Set.of("pg1", "pg2")));
        assertThat(shared.newlyShared(hosts)).isEmpty();
    }
}

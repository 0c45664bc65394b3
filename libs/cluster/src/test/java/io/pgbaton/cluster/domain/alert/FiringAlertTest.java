package io.pgbaton.cluster.domain.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Json;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FiringAlertTest {

    private static final Instant AT = Instant.parse("2026-01-02T03:04:05.678Z");

    @Test
    void shouldStoreASeverityByItsLabelAndKeepAnUnknownOne() {
        // Given
        String stored = Json.write(new FiringAlert("pg1", "a", Severity.CRITICAL, "b", "c", AT));

        // When
        FiringAlert known = Json.read(stored, FiringAlert.class);
        FiringAlert unknown = Json.read(stored.replace("critical", "notice"), FiringAlert.class);

        // Then
        assertThat(stored).contains("\"severity\":\"critical\"");
        assertThat(known.hasSeverity(Severity.CRITICAL)).isTrue();
        assertThat(unknown.severity()).isEqualTo("notice");
        assertThat(Severity.values()).noneMatch(unknown::hasSeverity);
    }
}

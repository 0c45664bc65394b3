package io.pgbaton.operations.eventtext;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.PoolPaused;
import io.pgbaton.events.PoolResumed;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedReportsTest {

    private final RepeatedReports reports = new RepeatedReports();

    @Test
    void shouldShowEachPauseOnceHoweverManyConfiguratorsReportIt() {
        // Given
        List<Envelope> events =
                List.of(
                        paused("c1", "rw", 0),
                        paused("c2", "rw", 2),
                        paused("c2", "other", 3),
                        resumed("c2", 900),
                        resumed("c1", 901),
                        paused("c2", "rw", 2000),
                        paused("c1", "rw", 2001),
                        paused("c1", "rw", 60_000));

        // When
        List<Long> shown =
                events.stream().filter(reports::isNew).map(e -> e.time().toEpochMilli()).toList();

        // Then
        assertThat(shown).containsExactly(0L, 3L, 900L, 2000L, 60_000L);
    }

    private static Envelope paused(String source, String pool, long millis) {
        Instant at = Instant.ofEpochMilli(millis);
        return Envelope.of(
                source, at, new PoolPaused("orders", pool, List.of("orders"), "suspected", 1, at));
    }

    private static Envelope resumed(String source, long millis) {
        Instant at = Instant.ofEpochMilli(millis);
        return Envelope.of(
                source, at, new PoolResumed("orders", "rw", List.of("orders"), "healthy", at));
    }
}

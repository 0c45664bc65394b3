package io.pgbaton.coordinator.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.events.RecoveryCompleted;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RecoveryMetricsTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final RecoveryMetrics metrics = new RecoveryMetrics(registry);

    @Test
    void shouldAddUpTheDurationsAndKeepOnlyThePhasesOfTheLastRecovery() {
        // When
        metrics.record(failover(Map.of("wait", 2000L, "promote", 100L)));
        metrics.record(failover(Map.of("revoke", 50L, "promote", 250L)));

        // Then
        Timer timer = registry.get("pgbaton.recovery").tag("kind", "failover").timer();
        assertThat(timer.count()).isEqualTo(2);
        assertThat(timer.totalTime(TimeUnit.MILLISECONDS)).isEqualTo(2400);
        assertThat(registry.get("pgbaton.last.recovery.phase.seconds").gauges())
                .extracting(gauge -> gauge.getId().getTag("phase"), Gauge::value)
                .containsExactlyInAnyOrder(tuple("revoke", 0.05), tuple("promote", 0.25));
    }

    @Test
    void shouldRemoveTheMetricsOfARemovedCluster() {
        // Given
        metrics.addCluster("orders");
        metrics.record(failover(Map.of("promote", 100L)));

        // When
        metrics.removeCluster("orders");

        // Then
        assertThat(registry.getMeters()).isEmpty();
    }

    private static RecoveryCompleted failover(Map<String, Long> steps) {
        return new RecoveryCompleted(
                "orders", 2, "FAILOVER", "pg1", "pg2", steps, List.of(), Instant.EPOCH);
    }
}

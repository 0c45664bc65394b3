package io.pgbaton.gateway.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.is;

import io.pgbaton.operations.status.MonitorReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CachedMonitorsTest {

    private static final List<String> A = List.of("a:8081");

    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicBoolean roleMoves = new AtomicBoolean();
    private final AtomicLong nanos = new AtomicLong(Duration.ofHours(1).toNanos());
    private final CachedMonitors monitors =
            new CachedMonitors(
                    addresses -> {
                        int count = asked.incrementAndGet();
                        return Map.of(
                                addresses.getFirst(), MonitorReport.unanswered("ask " + count));
                    },
                    roleMoves::get,
                    nanos::get);

    @Test
    void shouldQueryTheMonitorsOnceForAllCallers() {
        // When
        for (int i = 0; i < 10; i++) {
            monitors.ask(A);
        }

        // Then
        assertThat(asked).hasValue(1);
    }

    @Test
    void shouldReturnCachedReportsWhileRefreshing() {
        // Given
        monitors.ask(A);
        pass(Duration.ofSeconds(3));

        // When
        Map<String, MonitorReport> reports = monitors.ask(A);

        // Then
        assertThat(reports).containsEntry("a:8081", MonitorReport.unanswered("ask 1"));
        await().untilAtomic(asked, is(2));
    }

    @Test
    void shouldNotQueryMonitorsDuringARoleChangeUntilTheCacheExpires() {
        // Given
        monitors.ask(A);
        roleMoves.set(true);
        pass(Duration.ofSeconds(6));
        monitors.ask(A);
        int before = asked.get();

        // When
        pass(Duration.ofSeconds(2));
        Map<String, MonitorReport> reports = monitors.ask(A);

        // Then
        assertThat(before).isEqualTo(1);
        assertThat(reports).containsEntry("a:8081", MonitorReport.unanswered("ask 2"));
    }

    @Test
    void shouldQueryImmediatelyIfAMonitorIsNew() {
        // Given
        monitors.ask(A);

        // When
        Map<String, MonitorReport> reports = monitors.ask(List.of("b:8081"));

        // Then
        assertThat(reports).containsOnlyKeys("b:8081");
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}

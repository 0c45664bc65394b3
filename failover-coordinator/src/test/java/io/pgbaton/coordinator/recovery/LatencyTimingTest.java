package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencyTimingTest {

    @ParameterizedTest
    @CsvSource({"1, 800, 2000", "50, 800, 3000", "110, 880, 6000", "2500, 1000, 6000"})
    void I1_shouldLengthenASwitchoversTimeoutsWithinTheLease(
            long latency, long step, long deadline) {
        // When
        Timing timing = Timing.DEFAULT.forLatency(Duration.ofMillis(latency));

        // Then
        assertThat(timing.step()).hasMillis(step);
        assertThat(timing.switchover()).hasMillis(deadline);
        assertThat(timing.margin()).isEqualTo(Timing.DEFAULT.margin());
        assertThat(timing.ttl()).isEqualTo(Timing.DEFAULT.ttl());
    }
}

package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimersTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** A monotonic clock can have any origin, and can pass through zero. */
    private final AtomicLong nanos = new AtomicLong(-7);

    private final Timers since = new Timers(nanos::get);

    @Test
    void shouldCountWhileAStateLasts() {
        // Given
        Duration atFirst = since.track("verdict", "silent");

        // When
        pass(SECOND);

        // Then
        assertThat(atFirst).isZero();
        assertThat(since.track("verdict", "silent")).isEqualTo(SECOND);
        assertThat(since.timeInState("verdict", "silent")).isEqualTo(SECOND);
        assertThat(since.timeInState("verdict", "dead")).isZero();
    }

    @Test
    void shouldRestartTheCountAfterEachChangeOrInterruption() {
        // Given
        since.track("verdict", "silent");
        pass(SECOND);

        // Then
        assertThat(since.track("verdict", "dead")).isZero();
        assertThat(since.track("verdict", "silent")).isZero();
        pass(SECOND);
        assertThat(since.track("verdict", null)).isZero();
        assertThat(since.track("verdict", "silent")).isZero();
    }

    @Test
    void shouldBeDueOncePerPeriod() {
        // Given
        boolean first = since.claimIfDue("look", SECOND);
        boolean atOnce = since.claimIfDue("look", SECOND);

        // When
        pass(SECOND);

        // Then
        assertThat(first).isTrue();
        assertThat(atOnce).isFalse();
        assertThat(since.claimIfDue("look", SECOND)).isTrue();
        assertThat(since.claimIfDue("look", SECOND)).isFalse();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}

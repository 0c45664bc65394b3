package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimersTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** A monotonic clock can have any origin, and can pass through zero. */
    private final AtomicLong nanos = new AtomicLong(-7);

    private final Timers timers = new Timers(nanos::get);

    @Test
    void shouldCountWhileAStateLasts() {
        // Given
        Duration atFirst = timers.track("verdict", "silent");

        // When
        pass(SECOND);

        // Then
        assertThat(atFirst).isZero();
        assertThat(timers.track("verdict", "silent")).isEqualTo(SECOND);
        assertThat(timers.timeInState("verdict", "silent")).isEqualTo(SECOND);
        assertThat(timers.timeInState("verdict", "dead")).isZero();
    }

    @Test
    void shouldRestartTheCountAfterEachChangeOrInterruption() {
        // Given
        timers.track("verdict", "silent");
        pass(SECOND);

        // Then
        assertThat(timers.track("verdict", "dead")).isZero();
        assertThat(timers.track("verdict", "silent")).isZero();
        pass(SECOND);
        assertThat(timers.track("verdict", null)).isZero();
        assertThat(timers.track("verdict", "silent")).isZero();
    }

    @Test
    void shouldBeDueOncePerPeriod() {
        // Given
        boolean first = timers.claimIfDue("look", SECOND);
        boolean immediately = timers.claimIfDue("look", SECOND);

        // When
        pass(SECOND);

        // Then
        assertThat(first).isTrue();
        assertThat(immediately).isFalse();
        assertThat(timers.claimIfDue("look", SECOND)).isTrue();
        assertThat(timers.claimIfDue("look", SECOND)).isFalse();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}

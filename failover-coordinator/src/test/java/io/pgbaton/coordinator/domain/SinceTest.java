package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SinceTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** A monotonic clock can have any origin, and can pass through zero. */
    private final AtomicLong nanos = new AtomicLong(-7);

    private final Since since = new Since(nanos::get);

    @Test
    void shouldCountWhileAStateLasts() {
        // Given
        Duration atFirst = since.lasts("verdict", "silent");

        // When
        pass(SECOND);

        // Then
        assertThat(atFirst).isZero();
        assertThat(since.lasts("verdict", "silent")).isEqualTo(SECOND);
        assertThat(since.known("verdict", "silent")).isEqualTo(SECOND);
        assertThat(since.known("verdict", "dead")).isZero();
    }

    @Test
    void shouldRestartTheCountAfterEachChangeOrInterruption() {
        // Given
        since.lasts("verdict", "silent");
        pass(SECOND);

        // Then
        assertThat(since.lasts("verdict", "dead")).isZero();
        assertThat(since.lasts("verdict", "silent")).isZero();
        pass(SECOND);
        assertThat(since.lasts("verdict", null)).isZero();
        assertThat(since.lasts("verdict", "silent")).isZero();
    }

    @Test
    void shouldBeDueOncePerPeriod() {
        // Given
        boolean first = since.due("look", SECOND);
        boolean atOnce = since.due("look", SECOND);

        // When
        pass(SECOND);

        // Then
        assertThat(first).isTrue();
        assertThat(atOnce).isFalse();
        assertThat(since.due("look", SECOND)).isTrue();
        assertThat(since.due("look", SECOND)).isFalse();
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}

package io.pgbaton.cluster.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WaitTest {

    private final AtomicLong millis = new AtomicLong();
    private final AtomicInteger probes = new AtomicInteger();
    private final Wait wait =
            Wait.every(
                    Duration.ofSeconds(1),
                    () -> Instant.ofEpochMilli(millis.get()),
                    millis::addAndGet);

    @AfterEach
    void clearInterrupt() {
        Thread.interrupted();
    }

    @Test
    void shouldReturnTheFirstAcceptableReading() {
        assertThat(wait.until(Duration.ofSeconds(9), probes::incrementAndGet, n -> n == 3))
                .isEqualTo(3);
        assertThat(millis).hasValue(2000);
    }

    @Test
    void shouldProbeOnceMoreAtTheTimeout() {
        assertThat(wait.until(Duration.ofSeconds(2), probes::incrementAndGet, _ -> false))
                .isEqualTo(3);
        assertThat(wait.until(Duration.ZERO, () -> true)).isTrue();
        assertThat(wait.until(Duration.ZERO, () -> false)).isFalse();
        assertThat(millis).hasValue(2000);
    }

    @Test
    void shouldEndAtAnInterruptAndKeepIt() {
        // When
        Wait.repeat(
                Duration.ZERO,
                () -> {
                    if (probes.incrementAndGet() == 2) {
                        Thread.currentThread().interrupt();
                    }
                });

        // Then
        assertThat(probes).hasValue(2);
        assertThat(Wait.sleep(Duration.ofDays(1))).isFalse();
        assertThat(Wait.every(Duration.ofDays(1)).until(Duration.ofDays(9), () -> false)).isFalse();
        assertThat(Thread.currentThread().isInterrupted()).isTrue();
    }
}

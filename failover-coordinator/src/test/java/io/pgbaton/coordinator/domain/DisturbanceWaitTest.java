package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import org.junit.jupiter.api.Test;

class DisturbanceWaitTest {

    private static final Epoch THREE = new Epoch(3);
    private static final Epoch FOUR = new Epoch(4);

    private long nanos;
    private final DisturbanceWait wait = new DisturbanceWait(() -> nanos);

    @Test
    void shouldGiveEachRequestItsOwnLimit() {
        assertThat(wait.shouldWait("a", THREE)).isTrue();

        nanos += DisturbanceWait.LIMIT.toNanos() - 1;
        assertThat(wait.shouldWait("a", THREE)).isTrue();

        nanos += 1;
        assertThat(wait.shouldWait("a", THREE)).isFalse();
        assertThat(wait.shouldWait("b", THREE)).isTrue();
    }

    @Test
    void shouldRememberTheEpochInWhichARequestBeganToWait() {
        // When
        wait.shouldWait("a", THREE);
        wait.shouldWait("a", FOUR);

        // Then
        assertThat(wait.wasOvertaken("a", THREE)).isFalse();
        assertThat(wait.wasOvertaken("a", FOUR)).isTrue();
        assertThat(wait.wasOvertaken("b", FOUR)).isFalse();
    }
}

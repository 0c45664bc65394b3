package io.pgbaton.monitor.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StandbyProgressTest {

    private static final NodeState STILL = standby(1, "0/10", 0);

    private static NodeState standby(int timeline, @Nullable String received, long heartbeat) {
        return state(true, timeline, received, heartbeat);
    }

    private static NodeState state(
            boolean standby, int timeline, @Nullable String received, long heartbeat) {
        return new NodeState(
                standby,
                timeline,
                null,
                received,
                received,
                false,
                false,
                "",
                null,
                "1",
                170000,
                List.of(),
                null,
                List.of(),
                Map.of("a", Instant.EPOCH, "b", Instant.ofEpochSecond(heartbeat)),
                null,
                null,
                null,
                null,
                null);
    }

    private static long seconds(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }

    private static Duration stalledBy(NodeState next) {
        StandbyProgress first = StandbyProgress.after(null, STILL, 0);
        StandbyProgress then = StandbyProgress.after(first, next, seconds(4));
        return then == null ? Duration.ZERO : then.stalledFor(seconds(4));
    }

    @Test
    void shouldBeginWithTheFirstProbe() {
        // When
        StandbyProgress first =
                Objects.requireNonNull(StandbyProgress.after(null, STILL, seconds(7)));

        // Then
        assertThat(first.stalledFor(seconds(7))).isZero();
    }

    @Test
    void shouldMeasureHowLongNothingIsReceived() {
        assertThat(stalledBy(STILL)).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void shouldRestartOnAnyProgress() {
        assertThat(stalledBy(standby(1, "0/18", 0))).isZero();
        assertThat(stalledBy(standby(1, "0/10", 1))).isZero();
        assertThat(stalledBy(standby(2, "0/10", 0))).isZero();
        assertThat(stalledBy(standby(1, null, 0))).isZero();
    }

    @Test
    void shouldReportNothingForAPrimary() {
        assertThat(
                        StandbyProgress.after(
                                StandbyProgress.after(null, STILL, 0), state(false, 1, null, 0), 1))
                .isNull();
    }
}

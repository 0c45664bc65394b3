package io.pgbaton.coordinator.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeRestartsTest {

    private static final ClusterSpec SPEC = ClusterFiles.orders("pg%d", "10.0.0.%d", "");
    private static final NodeRestart FAILING =
            new CommandRestart(null, NodeActivity.UNOBSERVED, _ -> true);

    private final List<Runnable> running = new ArrayList<>();
    private long nanos;
    private final NodeRestarts restarts = new NodeRestarts(() -> nanos, running::add);

    @Test
    void shouldRestartANodeForOnePurposeAtATime() {
        // Given
        assertThat(start("pg1", Purpose.REJOIN, "")).isTrue();
        nanos += Duration.ofHours(3).toNanos();
        restarts.forget("pg1", Purpose.REJOIN);

        // Then
        assertThat(Purpose.values()).noneMatch(purpose -> start("pg1", purpose, "other"));
        assertThat(start("pg2", Purpose.ROLLING_RESTART, "")).isTrue();

        // When
        running.getFirst().run();

        // Then
        assertThat(start("pg1", Purpose.ROLLING_RESTART, "")).isTrue();
    }

    @Test
    void shouldCountTheRetryFromTheEndAndPerOccasion() {
        // Given
        start("pg1", Purpose.ROLLING_RESTART, "1");
        nanos += Duration.ofHours(3).toNanos();
        running.removeFirst().run();

        // Then
        assertThat(start("pg1", Purpose.ROLLING_RESTART, "1")).isFalse();
        assertThat(
                        restarts.result(need("pg1", Purpose.ROLLING_RESTART, "1"))
                                .orElseThrow()
                                .problem())
                .isPresent();
        assertThat(restarts.result(need("pg1", Purpose.ROLLING_RESTART, "2"))).isEmpty();
        nanos += NodeRestarts.RETRY.toNanos();
        assertThat(start("pg1", Purpose.ROLLING_RESTART, "1")).isTrue();
    }

    @Test
    void shouldReleaseANodeWhoseRestartThrows() {
        // Given
        Need need = need("pg1", Purpose.REJOIN, "");
        restarts.startIfDue(
                need,
                FAILING,
                NodeRestarts.RETRY,
                () -> {
                    throw new IllegalStateException();
                },
                _ -> {});

        // When
        assertThatThrownBy(running.getFirst()::run).isInstanceOf(IllegalStateException.class);

        // Then
        assertThat(restarts.isRestarting("pg1")).isFalse();
        assertThat(restarts.result(need).orElseThrow().problem()).isPresent();
    }

    private boolean start(String node, Purpose purpose, String occasion) {
        return restarts.startIfDue(need(node, purpose, occasion), FAILING, NodeRestarts.RETRY);
    }

    private static Need need(String node, Purpose purpose, String occasion) {
        return new Need(SPEC.nodeOrThrow(node), purpose, occasion);
    }
}

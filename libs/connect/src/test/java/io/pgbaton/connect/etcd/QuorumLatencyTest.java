package io.pgbaton.connect.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuorumLatencyTest {

    private final QuorumLatency latency = new QuorumLatency();

    @Test
    void shouldNotBeKnownBeforeAnAnswer() {
        assertThat(latency.known()).isFalse();
        assertThat(latency.estimate()).isZero();
    }

    @Test
    void shouldNotGrowWithOneLateAnswer() {
        // When
        latency.addSample(Duration.ofMillis(80));
        latency.addSample(Duration.ofMillis(700));

        // Then
        assertThat(latency.estimate()).isEqualTo(Duration.ofMillis(80));
    }

    @Test
    void shouldFollowALoadThatDelaysSomeAnswersButIgnoreASingleOne() {
        // Given
        IntStream.of(2, 2, 2, 900, 2)
                .forEach(millis -> latency.addSample(Duration.ofMillis(millis)));
        assertThat(latency.estimate()).hasMillis(2);

        // When
        latency.addSample(Duration.ofMillis(700));

        // Then
        assertThat(latency.estimate()).hasMillis(700);
    }

    @Test
    void shouldForgetALoadThatIsOver() {
        // When
        IntStream.of(900, 900, 2, 2, 2, 2)
                .forEach(millis -> latency.addSample(Duration.ofMillis(millis)));

        // Then
        assertThat(latency.estimate()).hasMillis(2);
    }

    @Test
    void shouldFollowAMemberThatMovedAway() {
        // Given
        latency.addSample(Duration.ofMillis(1));

        // When
        for (int i = 0; i < 10; i++) {
            latency.addSample(Duration.ofMillis(160));
        }

        // Then
        assertThat(latency.estimate()).isEqualTo(Duration.ofMillis(160));
    }
}

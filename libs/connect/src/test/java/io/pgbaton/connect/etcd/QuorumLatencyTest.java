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
        assertThat(latency.time()).isZero();
    }

    @Test
    void shouldNotGrowWithOneLateAnswer() {
        // When
        latency.took(Duration.ofMillis(80));
        latency.took(Duration.ofMillis(700));

        // Then
        assertThat(latency.time()).isEqualTo(Duration.ofMillis(80));
    }

    @Test
    void shouldFollowALoadThatDelaysSomeAnswersButIgnoreASingleOne() {
        // Given
        IntStream.of(2, 2, 2, 900, 2).forEach(millis -> latency.took(Duration.ofMillis(millis)));
        assertThat(latency.time()).hasMillis(2);

        // When
        latency.took(Duration.ofMillis(700));

        // Then
        assertThat(latency.time()).hasMillis(700);
    }

    @Test
    void shouldForgetALoadThatIsOver() {
        // When
        IntStream.of(900, 900, 2, 2, 2, 2)
                .forEach(millis -> latency.took(Duration.ofMillis(millis)));

        // Then
        assertThat(latency.time()).hasMillis(2);
    }

    @Test
    void shouldFollowAMemberThatMovedAway() {
        // Given
        latency.took(Duration.ofMillis(1));

        // When
        for (int i = 0; i < 10; i++) {
            latency.took(Duration.ofMillis(160));
        }

        // Then
        assertThat(latency.time()).isEqualTo(Duration.ofMillis(160));
    }
}

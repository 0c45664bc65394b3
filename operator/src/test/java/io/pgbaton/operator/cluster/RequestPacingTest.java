package io.pgbaton.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestPacingTest {

    private final RequestPacing pacing = new RequestPacing();

    @Test
    void shouldDoubleTheDelayOfARepeatedAttempt() {
        List<Integer> allowed =
                IntStream.range(0, 150)
                        .filter(second -> pacing.tryAttempt("same", Instant.ofEpochSecond(second)))
                        .boxed()
                        .toList();
        assertThat(allowed).hasSizeGreaterThanOrEqualTo(4).startsWith(0);
        assertThat(allowed.get(1)).isBetween(10, 20);
        assertThat(allowed.get(2) - allowed.get(1)).isBetween(20, 40);
        assertThat(allowed.get(3) - allowed.get(2)).isBetween(40, 80);
    }

    @Test
    void shouldNotDelayADifferentAttempt() {
        assertThat(pacing.tryAttempt("first", Instant.EPOCH)).isTrue();
        assertThat(pacing.tryAttempt("second", Instant.EPOCH)).isTrue();
    }
}

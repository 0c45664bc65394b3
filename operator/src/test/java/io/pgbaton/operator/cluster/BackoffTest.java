package io.pgbaton.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    private final Backoff backoff = new Backoff();

    @Test
    void shouldDoubleTheDelayOfARepeatedAttempt() {
        List<Integer> allowed =
                IntStream.range(0, 100)
                        .filter(second -> backoff.tryAttempt("same", Instant.ofEpochSecond(second)))
                        .boxed()
                        .toList();
        assertThat(allowed).containsExactly(0, 10, 30, 70);
    }

    @Test
    void shouldNotDelayADifferentAttempt() {
        assertThat(backoff.tryAttempt("first", Instant.EPOCH)).isTrue();
        assertThat(backoff.tryAttempt("second", Instant.EPOCH)).isTrue();
    }
}

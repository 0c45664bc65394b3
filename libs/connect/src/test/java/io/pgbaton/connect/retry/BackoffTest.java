package io.pgbaton.connect.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    private final Backoff backoff = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(10));

    @Test
    void shouldDoubleItsDelaysUpToTheLimit() {
        // When, Then
        for (long limit : new long[] {2000, 4000, 8000, 10_000, 10_000}) {
            assertThat(backoff.next().toMillis()).isBetween(limit / 2, limit);
        }
    }

    @Test
    void shouldRetrySoonAgainAfterASuccess() {
        // Given
        backoff.next();
        backoff.next();

        // When
        backoff.reset();

        // Then
        assertThat(backoff.next()).isLessThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void shouldVaryItsLongestDelay() {
        // When, Then
        assertThat(Stream.generate(backoff::next).skip(5).limit(20).distinct())
                .hasSizeGreaterThan(1);
    }
}

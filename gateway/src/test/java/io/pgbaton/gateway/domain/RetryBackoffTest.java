package io.pgbaton.gateway.domain;

import static io.pgbaton.gateway.domain.Alerts.NOON;
import static io.pgbaton.gateway.domain.Alerts.alert;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetryBackoffTest {

    private final Message first =
            new Message("orders/a/pg1", alert("a", "warning", NOON.minusSeconds(1)), false);
    private final Message second = new Message("orders/b/pg1", alert("b", "info", NOON), false);
    private final List<Message> backlog = List.of(first, second);
    private final RetryBackoff backoff = new RetryBackoff();

    @Test
    void shouldWaitTwiceAsLongEachTimeAndAMinuteAtMost() {
        // Given
        List<Long> pauses = new ArrayList<>();
        Instant now = NOON;

        // When
        for (int i = 0; i < 8; i++) {
            backoff.recordFailure(now, Duration.ZERO);
            Duration pause = backoff.timeUntilNext(backlog, now).orElseThrow();
            pauses.add(pause.toSeconds());
            now = now.plus(pause);
        }

        // Then
        assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
        assertThat(backoff.nextDue(backlog, now)).contains(first);
        assertThat(backoff.nextDue(backlog, now.minusMillis(1))).isEmpty();
    }

    @Test
    void shouldSendOtherMessagesWhileOneIsRejected() {
        // When
        backoff.recordRejection(first, NOON);

        // Then
        assertThat(backoff.nextDue(backlog, NOON)).contains(second);
        assertThat(backoff.nextDue(backlog, NOON.plusSeconds(1))).contains(first);
        assertThat(backoff.timeUntilNext(List.of(first), NOON)).contains(Duration.ofSeconds(1));
    }

    @Test
    void shouldResetTheDelayOnceAMessageIsAccepted() {
        // Given
        backoff.recordFailure(NOON, Duration.ZERO);
        backoff.recordFailure(NOON.plusSeconds(1), Duration.ZERO);

        // When
        backoff.recordAccepted();

        // Then
        assertThat(backoff.nextDue(backlog, NOON)).contains(first);
        backoff.recordFailure(NOON, Duration.ZERO);
        assertThat(backoff.timeUntilNext(backlog, NOON)).contains(Duration.ofSeconds(1));
    }

    @Test
    void shouldHaveNothingToWaitForWithoutABacklog() {
        assertThat(backoff.timeUntilNext(List.of(), NOON)).isEmpty();
    }
}

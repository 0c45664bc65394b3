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
            backoff.failed(now, Duration.ZERO);
            Duration pause = backoff.pause(backlog, now).orElseThrow();
            pauses.add(pause.toSeconds());
            now = now.plus(pause);
        }

        // Then
        assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
        assertThat(backoff.due(backlog, now)).contains(first);
        assertThat(backoff.due(backlog, now.minusMillis(1))).isEmpty();
    }

    @Test
    void shouldSendOtherMessagesWhileOneIsRejected() {
        // When
        backoff.refused(first, NOON);

        // Then
        assertThat(backoff.due(backlog, NOON)).contains(second);
        assertThat(backoff.due(backlog, NOON.plusSeconds(1))).contains(first);
        assertThat(backoff.pause(List.of(first), NOON)).contains(Duration.ofSeconds(1));
    }

    @Test
    void shouldResetTheDelayOnceAMessageIsAccepted() {
        // Given
        backoff.failed(NOON, Duration.ZERO);
        backoff.failed(NOON.plusSeconds(1), Duration.ZERO);

        // When
        backoff.accepted();

        // Then
        assertThat(backoff.due(backlog, NOON)).contains(first);
        backoff.failed(NOON, Duration.ZERO);
        assertThat(backoff.pause(backlog, NOON)).contains(Duration.ofSeconds(1));
    }

    @Test
    void shouldHaveNothingToWaitForWithoutABacklog() {
        assertThat(backoff.pause(List.of(), NOON)).isEmpty();
    }
}

package io.pgbaton.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ChangeSignalTest {

    private static final Duration LONG = Duration.ofHours(1);

    private final ChangeSignal newsSignal = new ChangeSignal();

    @Test
    void shouldWakeWaitingReadersAsSoonAsThereIsAChange() {
        // Given
        CompletableFuture<Void> waiting = newsSignal.whenChanged(newsSignal.count(), LONG);
        assertThat(waiting).isNotDone();

        // When
        newsSignal.signal("orders");

        // Then
        await().until(waiting::isDone);
        assertThat(newsSignal.count()).isEqualTo(1);
    }

    /** Otherwise a change between two requests would be reported only with the next change. */
    @Test
    void shouldRespondImmediatelyToAReaderThatMissedAChange() {
        // Given
        long known = newsSignal.count();
        newsSignal.signal("orders");

        // When, Then
        assertThat(newsSignal.whenChanged(known, LONG)).isDone();
    }

    /** A reader's counter can be higher than the monitor's only if the monitor has restarted. */
    @Test
    void shouldRespondImmediatelyToAReaderWithAHigherCounter() {
        assertThat(newsSignal.whenChanged(7, LONG)).isDone();
    }

    @Test
    void shouldRespondAfterTheTimeoutEvenWithoutAChange() {
        // When
        CompletableFuture<Void> waiting =
                newsSignal.whenChanged(newsSignal.count(), Duration.ofMillis(1));

        // Then
        await().until(waiting::isDone);
        assertThat(newsSignal.count()).isZero();
    }
}

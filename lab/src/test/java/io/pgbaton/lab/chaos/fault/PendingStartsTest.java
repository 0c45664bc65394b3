package io.pgbaton.lab.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.lab.host.LabFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PendingStartsTest {
    private final PendingStarts pendingStarts = new PendingStarts();

    /** The coordinator becomes ready only after a round that does not need it has begun. */
    @Test
    void shouldWaitOnlyForTheComponentThatAFaultTargets() {
        // Given
        CountDownLatch begun = new CountDownLatch(1);
        AtomicBoolean ready = new AtomicBoolean();
        pendingStarts.begin(
                FaultTarget.COORDINATOR,
                () -> {
                    await(begun);
                    ready.set(true);
                });

        // When
        pendingStarts.await(List.of(planned(FaultKind.KAFKA_LOSS), planned(FaultKind.HOST_KILL)));
        begun.countDown();
        pendingStarts.await(List.of(planned(FaultKind.CLOCK_STEP)));

        // Then
        assertThat(ready).isTrue();
    }

    @Test
    void shouldReportAComponentThatDoesNotBecomeReady() {
        // Given
        pendingStarts.begin(
                FaultTarget.KAFKA,
                () -> {
                    throw new LabFailure("it ended while it was starting", "");
                });

        // When, Then
        assertThatThrownBy(pendingStarts::awaitAll)
                .isInstanceOf(LabFailure.class)
                .hasMessageContaining("it ended while it was starting");
    }

    private static PlannedFault planned(FaultKind kind) {
        return new PlannedFault(kind, 0, Duration.ZERO, Duration.ofSeconds(1));
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

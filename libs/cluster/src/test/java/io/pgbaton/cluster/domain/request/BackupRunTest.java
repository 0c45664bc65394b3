package io.pgbaton.cluster.domain.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.BackupRun.State;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BackupRunTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");
    private static final Instant LATER = NOON.plusSeconds(60);

    private final BackupRun asked = BackupRun.request("1", "ann", NOON, true);

    @Test
    void shouldWaitUntilItBegins() {
        // When
        BackupRun running = asked.withNextAttempt(LATER).withActivity("copies pg1");

        // Then
        assertThat(asked.waiting()).isTrue();
        assertThat(asked.wasStarted()).isFalse();
        assertThat(running.waiting()).isFalse();
        assertThat(running.wasStarted()).isTrue();
        assertThat(running.hasEnded()).isFalse();
        assertThat(running.began()).isEqualTo(LATER);
        assertThat(running.answer()).isEqualTo("copies pg1");
    }

    @Test
    void shouldCountAttemptsAndKeepTheRequestDetails() {
        // When
        BackupRun second =
                asked.withNextAttempt(NOON).awaitingRetry(LATER, "no space").withNextAttempt(LATER);

        // Then
        assertThat(second.tries()).isEqualTo(2);
        assertThat(second.incremental()).isTrue();
        assertThat(second.author()).isEqualTo("ann");
        assertThat(second.ended()).isNull();
    }

    @Test
    void shouldBeFinishedAfterAnyOutcome() {
        // Given
        BackupRun.DrillResult proof =
                new BackupRun.DrillResult("b1", NOON, Duration.ofSeconds(1), Duration.ofSeconds(9));
        BackupRun running = asked.withNextAttempt(NOON);

        // When
        BackupRun done = running.done(LATER, "b1", proof);
        BackupRun failed = running.failed(LATER, "no space");
        BackupRun cancelled = asked.cancelled("by ann");

        // Then
        assertThat(done.hasEnded()).isTrue();
        assertThat(done.state()).isEqualTo(State.DONE);
        assertThat(done.proof()).isEqualTo(proof);
        assertThat(done.ended()).isEqualTo(LATER);
        assertThat(failed.hasEnded()).isTrue();
        assertThat(failed.state()).isEqualTo(State.FAILED);
        assertThat(failed.answer()).isEqualTo("no space");
        assertThat(cancelled.hasEnded()).isTrue();
        assertThat(cancelled.wasStarted()).isFalse();
    }

    @Test
    void shouldDistinguishManualFromScheduledRuns() {
        assertThat(asked.scheduled()).isFalse();
        assertThat(BackupRun.request("2", BackupRun.SCHEDULE, NOON).scheduled()).isTrue();
    }
}

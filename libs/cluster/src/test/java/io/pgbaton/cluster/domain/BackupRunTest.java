package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.BackupRun.State;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BackupRunTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");
    private static final Instant LATER = NOON.plusSeconds(60);

    private final BackupRun asked = BackupRun.ask("1", "ann", NOON, true);

    @Test
    void shouldWaitUntilItBegins() {
        // When
        BackupRun running = asked.begun(LATER).at("copies pg1");

        // Then
        assertThat(asked.waiting()).isTrue();
        assertThat(asked.tried()).isFalse();
        assertThat(running.waiting()).isFalse();
        assertThat(running.tried()).isTrue();
        assertThat(running.over()).isFalse();
        assertThat(running.began()).isEqualTo(LATER);
        assertThat(running.answer()).isEqualTo("copies pg1");
    }

    @Test
    void shouldCountAttemptsAndKeepTheRequestDetails() {
        // When
        BackupRun second = asked.begun(NOON).again(LATER, "no space").begun(LATER);

        // Then
        assertThat(second.tries()).isEqualTo(2);
        assertThat(second.incremental()).isTrue();
        assertThat(second.author()).isEqualTo("ann");
        assertThat(second.ended()).isNull();
    }

    @Test
    void shouldBeFinishedAfterAnyOutcome() {
        // Given
        BackupRun.Proof proof =
                new BackupRun.Proof("b1", NOON, Duration.ofSeconds(1), Duration.ofSeconds(9));
        BackupRun running = asked.begun(NOON);

        // When
        BackupRun done = running.done(LATER, "b1", proof);
        BackupRun failed = running.failed(LATER, "no space");
        BackupRun cancelled = asked.cancelled("by ann");

        // Then
        assertThat(done.over()).isTrue();
        assertThat(done.state()).isEqualTo(State.DONE);
        assertThat(done.proof()).isEqualTo(proof);
        assertThat(done.ended()).isEqualTo(LATER);
        assertThat(failed.over()).isTrue();
        assertThat(failed.state()).isEqualTo(State.FAILED);
        assertThat(failed.answer()).isEqualTo("no space");
        assertThat(cancelled.over()).isTrue();
        assertThat(cancelled.tried()).isFalse();
    }

    @Test
    void shouldDistinguishManualFromScheduledRuns() {
        assertThat(asked.scheduled()).isFalse();
        assertThat(BackupRun.ask("2", BackupRun.SCHEDULE, NOON).scheduled()).isTrue();
    }
}

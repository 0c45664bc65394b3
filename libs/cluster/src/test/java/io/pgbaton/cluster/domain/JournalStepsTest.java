package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the facts other than timings that are derived from a journal's steps. */
class JournalStepsTest {

    private final Journal begun =
            Journal.begin(new Epoch(5), 42, Journal.Kind.SWITCHOVER, "pg1", "asked", Instant.EPOCH);

    /** A forced epoch proves nothing about the voters that the operator overrode (H4). */
    @Test
    void shouldCountAsForcedOnlyIfAStepRecordsIt() {
        // Given
        Journal ran = begun.withStep(step("revoked", "pg2, pg3"));

        // When
        Journal ordered =
                ran.withStep(step(Journal.FORCED_STEP, "ada")).withStep(step("chosen", "pg2"));

        // Then
        assertThat(begun.forced()).isFalse();
        assertThat(ran.forced()).isFalse();
        assertThat(ordered.forced()).isTrue();
    }

    /**
     * The operator who requested the switchover must see why it finally ended, not why it was
     * retried.
     */
    @Test
    void shouldReportTheLastReasonWhyItWasAborted() {
        // Given
        Journal ran =
                begun.withStep(step("paused", "2 pools")).withStep(step(Journal.GIVEN_UP, null));

        // When
        Journal twice =
                ran.withStep(step(Journal.GIVEN_UP, "pg2 is behind"))
                        .withStep(step(Journal.GIVEN_UP, "pg2 is gone"))
                        .withStep(step("re-adopted", "pg1"));

        // Then
        assertThat(ran.abortReason()).isEmpty();
        assertThat(twice.abortReason()).contains("pg2 is gone");
    }

    private static Journal.Step step(String name, @Nullable String detail) {
        return new Journal.Step(name, Instant.EPOCH, 1, detail);
    }
}

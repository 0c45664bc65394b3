package io.pgbaton.coordinator.domain;

import static io.pgbaton.coordinator.domain.TwoClocks.nanos;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests {@link AgedObservation}, one vantage's newest observation of one node. */
class EvidenceSightingTest {

    private final TwoClocks clocks = new TwoClocks();

    @Test
    void shouldBeAgedToTheRequestedInstant() {
        // Given
        clocks.settled("a");
        clocks.arrives("a", "pg1", 2000, 2000);

        // When, Then
        assertThat(clocks.observations.at(nanos(2300)).of("pg1"))
                .hasEntrySatisfying(
                        "a",
                        observation -> {
                            assertThat(observation.age()).isEqualTo(Duration.ofMillis(300));
                            assertThat(observation.seen().at())
                                    .isEqualTo(TwoClocks.WALL.plusMillis(2000));
                        });
    }

    @Test
    void shouldNotExistForAnotherNodeOrVantage() {
        // Given
        clocks.settled("a");

        // When, Then
        assertThat(clocks.observations.at(nanos(2000)).of("pg2")).isEmpty();
        assertThat(clocks.observations.at(nanos(2000)).of("pg1")).containsOnlyKeys("a");
    }

    @Test
    void shouldReportHowLongANodeHasBeenMissed() {
        // Given
        Evidence evidence =
                new EvidenceBuilder().refused("pg1", 9, 700, "a").answered("pg1", "b").evidence();

        // When, Then
        assertThat(TwoClocks.of(evidence, "a", "pg1").missedFor())
                .isEqualTo(Duration.ofMillis(700));
        assertThat(TwoClocks.of(evidence, "b", "pg1").missedFor()).isZero();
    }

    /** An observation that is exactly as old as the cutoff counts as made after it. */
    @Test
    void shouldKeepAnObservationExactlyAsOldAsTheCutoff() {
        // Given
        Duration age = Duration.ofMillis(300);
        Evidence evidence = new EvidenceBuilder().answered("pg1", "a").aged("pg1", age).evidence();

        // When, Then
        assertThat(evidence.since("pg1", age).of("pg1")).containsOnlyKeys("a");
        assertThat(evidence.since("pg1", age.minusNanos(1)).of("pg1")).isEmpty();
    }

    @Test
    void shouldShortenARunOfFailuresToTheTimeSinceTheNodeServed() {
        // Given
        Evidence silent = new EvidenceBuilder().silent("pg1", 4000, "a").evidence();
        Duration age = TwoClocks.of(silent, "a", "pg1").age();

        // When
        AgedObservation since =
                TwoClocks.of(silent.servedSince("pg1", age.plusMillis(700)), "a", "pg1");

        // Then
        assertThat(since.missedFor()).isEqualTo(Duration.ofMillis(700));
        assertThat(since.seen().outcomeAgeMillis()).isEqualTo(700);
        assertThat(since.seen().outcomeSince()).isEqualTo(since.seen().at().minusMillis(700));
        assertThat(since.age()).isEqualTo(age);
    }

    @Test
    void shouldLeaveARunOfFailuresThatBeganAfterTheNodeServed() {
        // Given
        Evidence silent =
                new EvidenceBuilder().silent("pg1", 4000, "a").answered("pg1", "b").evidence();

        // When, Then
        assertThat(silent.servedSince("pg1", Duration.ofSeconds(5))).isEqualTo(silent);
    }
}

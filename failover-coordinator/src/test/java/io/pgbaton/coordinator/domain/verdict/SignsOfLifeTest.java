package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.coordinator.domain.Fixtures;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what counts as a sign of life of pg1, and what proves that it is down. */
class SignsOfLifeTest {

    @ParameterizedTest
    @CsvSource({
        "ANSWERED, true",
        "REJECTED, true",
        "RESTARTING, true",
        "REFUSED, false",
        "SILENT, false"
    })
    void shouldTreatAnyResponseAsASignOfLife(ProbeOutcome outcome, boolean lives) {
        // Given
        EvidenceBuilder seen = new EvidenceBuilder().outcome("pg1", outcome, 9, 9000, "b");

        // When, Then
        assertThat(of(seen).of("pg1").isPresent()).isEqualTo(lives);
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "1001, false"})
    void shouldNotTreatOldResponsesAsASignOfLife(long age, boolean lives) {
        // Given
        EvidenceBuilder seen =
                new EvidenceBuilder().answered("pg1", "b").aged("pg1", Duration.ofMillis(age));

        // When, Then
        assertThat(of(seen).of("pg1").isPresent()).isEqualTo(lives);
    }

    @Test
    void shouldNameTheVantageThatTheNodeRespondsTo() {
        // Given
        EvidenceBuilder seen = new EvidenceBuilder().silent("pg1", 9000, "a").answered("pg1", "b");

        // When, Then
        assertThat(of(seen).of("pg1")).contains("pg1 still responds to vantage b");
    }

    /**
     * A streaming voter shows that the primary is running, but says nothing about any other node.
     */
    @Test
    void shouldTreatAStreamingVoterAsASignOfLifeOfThePrimaryOnly() {
        // Given
        EvidenceBuilder seen = new EvidenceBuilder().streaming("pg2");

        // When, Then
        assertThat(of(seen).of("pg1")).contains("a voter still streams from pg1");
        assertThat(of(seen).of("pg3")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 100, true", "3, 9000, true", "1, 9000, false", "2, 99, false"})
    void shouldTreatTwoSpacedRefusalsAsProofThatTheNodeIsDown(
            int count, long lasted, boolean down) {
        // Given
        EvidenceBuilder seen = new EvidenceBuilder().refused("pg1", count, lasted, "a", "b");

        // When, Then
        assertThat(of(seen).provenDown("pg1")).isEqualTo(down);
    }

    @Test
    void shouldRequireAMajorityOfTheConfiguredVantages() {
        assertThat(of(new EvidenceBuilder().refused("pg1", 9, 9000, "a")).provenDown("pg1"))
                .isFalse();
        assertThat(of(new EvidenceBuilder().refused("pg1", 9, 9000, "a", "x")).provenDown("pg1"))
                .isFalse();
        assertThat(of(new EvidenceBuilder().refused("pg1", 9, 9000, "a", "c")).provenDown("pg1"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "1001, false"})
    void shouldNotTreatOldRefusalsAsProof(long age, boolean down) {
        // Given
        EvidenceBuilder seen = new EvidenceBuilder().refused("pg1", 9, 9000, "a", "b");

        // When
        seen.aged("pg1", Duration.ofMillis(age));

        // Then
        assertThat(of(seen).provenDown("pg1")).isEqualTo(down);
    }

    @Test
    void shouldNotTreatSilenceAsProof() {
        // Given
        EvidenceBuilder seen = new EvidenceBuilder().silent("pg1", 9000, "a", "b", "c");

        // When, Then
        assertThat(of(seen).provenDown("pg1")).isFalse();
    }

    private static SignsOfLife of(EvidenceBuilder seen) {
        return new SignsOfLife(Fixtures.spec(3), Fixtures.topology(3, 1), seen.evidence());
    }
}

package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictTest {

    @ParameterizedTest
    @CsvSource({
        "healthy, false, true",
        "suspected, false, false",
        "unreachable-from, false, false",
        "dead, true, false",
        "silent, true, false",
        "restarting, false, false",
        "stuck, false, false",
        "disk-full, false, true",
        "read-only, false, true",
        "zombie, false, true",
        "split-brain, false, false",
        "inconclusive, false, false"
    })
    void shouldTreatTwoVerdictsAsFailedAndFourAsServing(
            String label, boolean allowsFailover, boolean serves) {
        // Given
        List<Verdict> all =
                List.of(
                        new Verdict.Healthy(),
                        new Verdict.Suspected(List.of()),
                        new Verdict.UnreachableFrom(List.of()),
                        new Verdict.Dead(),
                        new Verdict.Silent(),
                        new Verdict.Restarting(),
                        new Verdict.Stuck(Duration.ofHours(1)),
                        new Verdict.DiskFull(),
                        new Verdict.ReadOnly(),
                        new Verdict.Zombie(List.of()),
                        new Verdict.SplitBrain(List.of()),
                        new Verdict.Inconclusive(""));

        // When
        Verdict verdict =
                all.stream().filter(v -> v.label().equals(label)).findFirst().orElseThrow();

        // Then
        assertThat(verdict.allowsFailover()).isEqualTo(allowsFailover);
        assertThat(verdict.servesClients()).isEqualTo(serves);
    }
}

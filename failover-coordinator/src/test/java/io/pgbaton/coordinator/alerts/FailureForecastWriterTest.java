package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.decider.FakeDecider;
import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.CalmEvidence;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailureForecastWriterTest {

    private static final Duration IDLE_PROBE_INTERVAL = Duration.ofSeconds(2);

    private final FakeDecider decider = new FakeDecider();
    private final FailureForecastWriter writer =
            new FailureForecastWriter(
                    decider.context,
                    decider.journalStore,
                    _ -> ComponentStatus.UNKNOWN,
                    decider::nanos);
    private final EvidenceBuilder observations =
            new EvidenceBuilder().answered("pg2", "a", "b", "c").streaming("pg1", "pg3");

    @BeforeEach
    void storeTheForecastOfAnIdleCluster() {
        observations.aged("pg1", IDLE_PROBE_INTERVAL).aged("pg3", IDLE_PROBE_INTERVAL);
        refresh();
        assertThat(effectOfLosingThePrimary()).isEqualTo("pg1 or pg3 takes over");
        decider.pass(Duration.ofMinutes(1));
    }

    @Test
    void shouldWaitForTheNextProbeOfOneStandbyWhenTheOtherFails() {
        // When
        observations.refused("pg3", 1, 0, "a", "b", "c");
        refresh();

        // Then
        assertThat(effectOfLosingThePrimary()).isEqualTo("pg1 or pg3 takes over");

        // When
        observations.streaming("pg1");
        refresh();

        // Then
        assertThat(effectOfLosingThePrimary()).contains("pg1 takes over");
    }

    @Test
    void shouldNotWaitForAStandbyThatIsNoLongerProbed() {
        // When
        observations.refused("pg3", 1, 0, "a", "b", "c");
        observations.aged("pg1", CalmEvidence.VALIDITY.plusMillis(1));
        refresh();

        // Then
        assertThat(effectOfLosingThePrimary()).contains("no standby can be promoted");
    }

    @Test
    void shouldNotWaitForFurtherVantages() {
        // When
        observations.refused("pg3", 1, 0, "a", "b", "c");
        observations.state("pg1", EvidenceBuilder.standby("streaming", 10L), "a");
        refresh();

        // Then
        assertThat(effectOfLosingThePrimary()).contains("pg1 takes over");
    }

    private void refresh() {
        Evidence seen = observations.evidence();
        writer.refresh(
                FakeDecider.TOPOLOGY,
                CalmEvidence.of(seen, "pg2").orElse(seen),
                Set.of(),
                FailureForecastWriterTest::reachableStandbys);
    }

    private static Forecast.Succession reachableStandbys(Evidence evidence) {
        List<String> standbys =
                Stream.of("pg1", "pg3").filter(node -> evidence.state(node).isPresent()).toList();
        return standbys.isEmpty()
                ? new Forecast.Succession.NoSuccessor("all standbys are unreachable", false)
                : new Forecast.Succession.Of(standbys);
    }

    private String effectOfLosingThePrimary() {
        return decider.journalStore.notices().forecast().orElseThrow().losses().getFirst().then();
    }
}

package io.pgbaton.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.Figures;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.load.Pgbench;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests the benchmark's output, in particular that lost writes are not reported as zero when they
 * could not be counted.
 */
class BenchResultsTest {
    private static final LabPlan PLAN =
            new LabPlan(3, 17, 3, false, true, true, Set.of(), List.of(), 0, false, Map.of());
    private static final BenchSetup SETUP =
            new BenchSetup(BenchFailure.POWER_LOSS, "native", true, true, false, 1000, 3000);
    private static final DrillOutcome WELL = outcome(Optional.of(0L), "pg2");
    private static final DrillOutcome SPLIT = outcome(Optional.empty(), "pg1", "pg2");
    private static final DrillOutcome NOBODY = outcome(Optional.empty());

    @Test
    void shouldGiveNoLossCountInJsonIfLossesWereNotCounted() throws IOException {
        // When
        JsonNode json =
                new ObjectMapper()
                        .readTree(
                                BenchJson.write(
                                        PLAN, SETUP, List.of(WELL, SPLIT, NOBODY), List.of()));

        // Then
        JsonNode runs = json.path("runs");
        assertThat(runs)
                .extracting(run -> run.path("lostWrites").asText())
                .containsExactly("0", "null", "null");
        assertThat(runs)
                .extracting(run -> run.path("sealedPrimaries").asInt(-1))
                .containsExactly(1, 1, 0);
        assertThat(runs.get(0).path("writeGapMs").asDouble()).isEqualTo(400);
    }

    @Test
    void shouldReportTheFailureTheServicesAndTheLoad() throws IOException {
        // When
        String text =
                BenchJson.write(PLAN, SETUP, List.of(WELL), List.of(new Pgbench.Result(900, 8)));
        JsonNode json = new ObjectMapper().readTree(text);

        // Then
        assertThat(json.path("failure").asText()).isEqualTo("power-loss");
        assertThat(json.path("services").asText()).isEqualTo("native");
        assertThat(json.path("dnsDown").asBoolean()).isTrue();
        assertThat(json.at("/settings/wal").asText()).isEqualTo("default");
        assertThat(json.at("/settings/silenceMs").asInt()).isEqualTo(1000);
        assertThat(json.at("/runs/0/pgbench/abortedClients").asInt()).isEqualTo(8);
        assertThat(String.join("\n", SETUP.lines()))
                .contains("power-loss", "services: native", "pgbench at full speed");
    }

    @Test
    void shouldFailARunAfterWhichAStandbyDidNotStreamAgain() {
        // When
        String incomplete = BenchTable.line(1, WELL);
        String complete = BenchTable.line(1, WELL.withAllStreaming(Duration.ofSeconds(17)));

        // Then
        assertThat(incomplete).endsWith("FAILED");
        assertThat(complete).contains(" 17000 ").endsWith("ok");
    }

    @Test
    void shouldPrintADashIfLossesWereNotCounted() {
        // When
        String line = BenchTable.line(1, SPLIT);

        // Then
        assertThat(line).endsWith(" -  FAILED");
    }

    private static DrillOutcome outcome(Optional<Long> lost, String... writable) {
        return new DrillOutcome(
                "pg1",
                List.of(writable),
                Optional.of(2L),
                Optional.of("pg2"),
                true,
                new LoadReport(4, 100, 0, 0, Duration.ofMillis(400), Duration.ZERO, Map.of()),
                lost,
                new Figures(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                Map.of(),
                Optional.empty(),
                Optional.empty());
    }
}

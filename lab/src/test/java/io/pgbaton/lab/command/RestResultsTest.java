package io.pgbaton.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.Figures;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.rest.Cost;
import io.pgbaton.lab.rest.FleetFailover;
import io.pgbaton.lab.rest.IdleUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the table and the JSON that report the resource usage of an idle lab. */
class RestResultsTest {
    private static final LabPlan PLAN =
            new LabPlan(3, 17, 3, false, true, true, Set.of(), List.of(), 0, false, Map.of());
    private static final RestResult ONE = result(1, new Cost("etcd", 1.5, 60, 40.126));
    private static final RestResult ELEVEN = result(11, new Cost("etcd", 4, 80, 50.126));

    @Test
    void shouldPrintALineForEachComponent() {
        // When
        List<String> lines = RestTable.of(ONE.rest().costs());

        // Then
        assertThat(lines).hasSize(2);
        assertThat(lines.getFirst()).endsWith("  corePercent         pssMiB  largestRssMiB");
        assertThat(lines.getLast()).matches("etcd +1\\.50 +60\\.00 +40\\.13");
    }

    @Test
    void shouldReportEachRunAndTheCostPerAdditionalClusterInJson() throws IOException {
        // When
        JsonNode json =
                new ObjectMapper()
                        .readTree(
                                RestJson.write(
                                        PLAN,
                                        "jvm",
                                        List.of(ONE, ELEVEN),
                                        new FleetFailover.Result(
                                                Duration.ofSeconds(2), ELEVEN.rest())));

        // Then
        assertThat(json.path("machine").path("nodes").asInt()).isEqualTo(3);
        JsonNode last = json.path("runs").get(1);
        assertThat(last.path("clusters").asInt()).isEqualTo(11);
        assertThat(last.at("/rest/etcd/largestRssMiB").asDouble()).isEqualTo(50.13);
        assertThat(last.at("/failover/writeGapMs").asDouble()).isEqualTo(211);
        JsonNode each = json.path("eachFurtherCluster").path("etcd");
        assertThat(each.path("corePercent").asDouble()).isEqualTo(0.25);
        assertThat(each.path("pssMiB").asDouble()).isEqualTo(2);
        assertThat(json.at("/afterFleetFailover/etcd/corePercent").asDouble()).isEqualTo(4);
    }

    @Test
    void shouldMeasureTheFirstClusterHalfOfThemAndAll() {
        assertThat(RestCommand.sizes(1)).containsExactly(1);
        assertThat(RestCommand.sizes(3)).containsExactly(1, 3);
        assertThat(RestCommand.sizes(8)).containsExactly(1, 4, 8);
    }

    @Test
    void shouldReportNoAdditionalClusterIfThereIsNone() throws IOException {
        // When
        JsonNode json =
                new ObjectMapper().readTree(RestJson.write(PLAN, "jvm", List.of(ONE), null));

        // Then
        assertThat(json.has("eachFurtherCluster")).isFalse();
    }

    @Test
    void shouldNotReportSuccessIfAPrimaryChangedDuringTheRun() {
        // Given
        IdleUsage disturbed = new IdleUsage(1, List.of(), List.of("orders"));

        // When / Then
        assertThat(ONE.good()).isTrue();
        assertThat(new RestResult(disturbed, ONE.failover()).good()).isFalse();
    }

    private static RestResult result(int clusters, Cost cost) {
        return new RestResult(
                new IdleUsage(clusters, List.of(cost), List.of()),
                new DrillOutcome(
                        "pg1",
                        List.of("pg2"),
                        Optional.of(2L),
                        Optional.of("pg2"),
                        true,
                        new LoadReport(
                                4, 100, 0, 0, Duration.ofMillis(211), Duration.ZERO, Map.of()),
                        Optional.of(0L),
                        new Figures(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()),
                        Map.of(),
                        Optional.empty(),
                        Optional.empty()));
    }
}

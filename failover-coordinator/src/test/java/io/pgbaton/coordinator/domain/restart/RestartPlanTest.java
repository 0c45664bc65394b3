package io.pgbaton.coordinator.domain.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.RestartRequest.RestartStep;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.coordinator.domain.Fixtures;
import io.pgbaton.coordinator.domain.NodeStates;
import io.pgbaton.operations.readiness.Lag;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartPlanTest {

    private final EvidenceBuilder seen =
            new EvidenceBuilder()
                    .state(
                            "pg1",
                            NodeStates.primary(
                                    "0/3000000",
                                    NodeStates.sender("pg2", 0),
                                    NodeStates.sender("pg3", 0)),
                            "a")
                    .state("pg2", NodeStates.following("pg2", "0/3000000", "max_connections"), "a")
                    .state("pg3", NodeStates.following("pg3", "0/3000000"), "a");
    private Topology topology = Fixtures.topology(3, 1);

    @Test
    void shouldRestartOnlyNodesWithAPendingRestart() {
        // Then
        assertThat(stops(null))
                .containsExactly(RestartStep.waiting("pg2", false, List.of("max_connections")));
        assertThat(stops("pg3")).containsExactly(RestartStep.waiting("pg3", false, List.of()));
    }

    @Test
    void shouldRestartThePrimaryLastWithASwitchover() {
        // Given
        topology = Fixtures.topology(Fixtures.rule(3, "pg2", 1, "pg1", "pg3"));
        seen.state("pg3", NodeStates.following("pg3", "0/3000000", "wal_level"), "a");

        // Then
        assertThat(stops(null))
                .containsExactly(
                        RestartStep.waiting("pg3", false, List.of("wal_level")),
                        RestartStep.waiting("pg2", true, List.of("max_connections")));
    }

    @Test
    void shouldStopNoNodeWhileAnotherIsDown() {
        // Then
        assertThat(plan().reasonToWait()).isEmpty();

        // When
        seen.state("pg3", NodeStates.disconnectedStandby("0/3000000"), "a");

        // Then
        assertThat(plan().reasonToWait()).contains("pg3 does not stream from pg1");
    }

    @Test
    void shouldStopNoNodeWhileOneLags() {
        // Given
        seen.state(
                "pg1",
                NodeStates.primary(
                        "0/3000000",
                        NodeStates.sender("pg2", 0),
                        NodeStates.sender("pg3", Lag.MAX_BYTES + 1)),
                "a");

        // Then
        assertThat(plan().reasonToWait()).contains("pg3 is behind pg1");
    }

    @Test
    void shouldStopNoNodeBeforeEachIsAVoterAgain() {
        // Given
        topology = Fixtures.topology(Fixtures.rule(3, "pg1", 1, "pg2"));

        // Then
        assertThat(plan().reasonToWait()).contains("pg3 is not a voter yet");
    }

    @Test
    void shouldNotTreatANodeAsBackWhileItsRestartIsStillPending() {
        // Given
        RestartStep stop = RestartStep.waiting("pg2", false, List.of("max_connections"));

        // Then
        assertThat(plan().incompleteReason(stop))
                .contains("pg2 still has a pending restart for [max_connections]");

        // When
        seen.state("pg2", NodeStates.following("pg2", "0/3000000", "shared_buffers"), "a");

        // Then
        assertThat(plan().incompleteReason(stop)).isEmpty();
    }

    @Test
    void shouldRestartThePrimaryFirstAndInPlaceToLowerALimit() {
        // Given
        List<String> pending = List.of("max_connections");
        RestartStep standby = RestartStep.waiting("pg2", false, pending);

        // Then
        assertThat(
                        RestartPlan.primaryFirst(
                                List.of(standby, RestartStep.waiting("pg1", true, pending))))
                .containsExactly(RestartStep.waitingInPlace("pg1", pending), standby);
    }

    @ParameterizedTest
    @CsvSource({"pg2, max_connections, false", "pg3, max_connections, true"})
    void shouldWaitUntilTheMonitorsHaveSeenAPendingRestart(
            String node, String name, boolean waits) {
        // Given
        ParameterReport report =
                new ParameterReport(
                        new TreeMap<>(),
                        List.of(
                                new ParameterReport.Node(
                                        node, List.of(name), new TreeMap<>(), null)));

        // Then
        assertThat(plan().awaitsParameters(Optional.of(report))).isEqualTo(waits);
    }

    @Test
    void shouldWaitUntilTheNodesWereComparedWithTheDeclaredParameters() {
        // Given
        ParameterReport outdated =
                new ParameterReport(new TreeMap<>(Map.of("work_mem", "8MB")), List.of());
        ClusterSpec declaring =
                ClusterFiles.orders("pg%d", "10.0.0.%d", "  parameters: { work_mem: 8MB }\n");

        // Then
        assertThat(plan().awaitsParameters(Optional.of(outdated))).isTrue();
        assertThat(plan().awaitsParameters(Optional.empty())).isFalse();
        assertThat(
                        new RestartPlan(declaring, topology, seen.evidence())
                                .awaitsParameters(Optional.empty()))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"pg2, max_connections, false", "pg2, wal_level, true", "pg4, wal_level, false"})
    void shouldSeeNewSettingsOnlyOnANodeThatResponds(String node, String name, boolean applied) {
        assertThat(plan().runsWithNewSettings(RestartStep.waiting(node, false, List.of(name))))
                .isEqualTo(applied);
    }

    @Test
    void shouldWaitForEveryStandbyAfterARestartOfThePrimaryInPlace() {
        // Given
        RestartStep stop = RestartStep.waitingInPlace("pg1", List.of());
        assertThat(plan().incompleteReason(stop)).isEmpty();

        // When, Then
        seen.without("pg3", "a");
        assertThat(plan().incompleteReason(stop)).get().asString().startsWith("pg3");
        seen.without("pg1", "a");
        assertThat(plan().incompleteReason(stop)).get().asString().startsWith("pg1");
    }

    private List<RestartStep> stops(@Nullable String only) {
        return plan().stops(only);
    }

    private RestartPlan plan() {
        return new RestartPlan(Fixtures.spec(3), topology, seen.evidence());
    }
}

package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.NodeState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which nodes' WAL positions determine the replication lag at n = 0, and how much lag
 * prevents a failover.
 */
class ExposureBoundsTest {

    private final ClusterSpec spec = Fixtures.spec(3);
    private final QuorumRule none = Fixtures.rule(3, "pg1", 0, "pg2", "pg3");
    private final Topology topology = Fixtures.topology(none);
    private final AsyncDataLossEstimate dataLoss = new AsyncDataLossEstimate();

    /** {@code failover.maxLagBytes} is 1 MiB in the fixtures' cluster file. */
    @ParameterizedTest
    @CsvSource({"0/3100000, true", "0/3100001, false"})
    void shouldAllowExactlyTheLagThatTheClusterFileAllows(String written, boolean allowed) {
        // Given
        dataLoss.recordPrimaryPosition(
                topology,
                new EvidenceBuilder().state("pg1", NodeStates.primary(written), "a").evidence());

        // When, Then
        assertThat(
                        allows(
                                new EvidenceBuilder()
                                        .state(
                                                "pg2",
                                                NodeStates.disconnectedStandby("0/3000000"),
                                                "a")))
                .isEqualTo(allowed);
    }

    @Test
    void shouldRememberWhatWasSeenLastInTheEpoch() {
        // Given
        dataLoss.recordPrimaryPosition(
                topology,
                new EvidenceBuilder().state("pg1", NodeStates.primary("0/10"), "a").evidence());
        dataLoss.recordPrimaryPosition(topology, new EvidenceBuilder().evidence());

        // When, Then
        assertThat(
                        allows(
                                new EvidenceBuilder()
                                        .state("pg2", NodeStates.disconnectedStandby("0/10"), "a")))
                .isTrue();
    }

    @Test
    void shouldIgnoreThePositionOfAPrimaryThatRunsAsAStandby() {
        // Given
        NodeState standby = state(true, "0/10", null, null);
        dataLoss.recordPrimaryPosition(
                topology, new EvidenceBuilder().state("pg1", standby, "a").evidence());

        // When, Then
        assertThat(
                        allows(
                                new EvidenceBuilder()
                                        .state("pg2", NodeStates.disconnectedStandby("0/10"), "a")))
                .isFalse();
    }

    @Test
    void shouldCountWhatAStandbyHasReplayedFromAnArchive() {
        // Given
        dataLoss.recordPrimaryPosition(
                topology,
                new EvidenceBuilder()
                        .state("pg1", NodeStates.primary("0/3200000"), "a")
                        .evidence());
        NodeState ahead = state(true, null, "0/2000000", "0/3200000");
        NodeState unknown = state(true, null, null, null);

        // When, Then
        assertThat(allows(new EvidenceBuilder().state("pg2", ahead, "a"))).isTrue();
        assertThat(allows(new EvidenceBuilder().state("pg2", unknown, "a"))).isFalse();
    }

    @Test
    void shouldCountNeitherThePrimaryNorOtherNonStandbys() {
        // Given
        dataLoss.recordPrimaryPosition(
                topology,
                new EvidenceBuilder()
                        .state("pg1", NodeStates.primary("0/3200000"), "a")
                        .evidence());
        NodeState own = state(true, null, "0/3200000", null);
        NodeState writable = state(false, null, "0/3200000", null);

        // When, Then
        assertThat(allows(new EvidenceBuilder().state("pg1", own, "a"))).isFalse();
        assertThat(allows(new EvidenceBuilder().state("pg2", writable, "a"))).isFalse();
    }

    private boolean allows(EvidenceBuilder seen) {
        return dataLoss.veto(spec, List.of(none), seen.evidence(), new Verdict.Dead(), "pg1")
                .isEmpty();
    }

    private static NodeState state(
            boolean standby,
            @Nullable String written,
            @Nullable String received,
            @Nullable String replayed) {
        return new NodeState(
                standby, 1, written, received, replayed, false, false, "", null, "7000", 170011,
                List.of(), null, List.of(), Map.of(), null, null, null, null, null);
    }
}

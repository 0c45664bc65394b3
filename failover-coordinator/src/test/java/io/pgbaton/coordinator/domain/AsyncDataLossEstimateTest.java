package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that a failover at n = 0 depends on the last observed replication lag. The limit is 1 MiB
 * in the fixtures' cluster file.
 */
class AsyncDataLossEstimateTest {

    private static final String FAR = "0/3200000";
    private static final String NEAR = "0/3000100";
    private static final String WRITTEN = "0/3000200";

    private final ClusterSpec spec = Fixtures.spec(3);
    private final QuorumRule none = Fixtures.rule(3, "pg1", 0, "pg2", "pg3");
    private final Topology topology = Fixtures.topology(none);
    private final AsyncDataLossEstimate dataLoss = new AsyncDataLossEstimate();

    @Test
    void shouldNotObjectIfCommitsWaitForAStandby() {
        // Given
        List<QuorumRule> rules = List.of(Fixtures.rule(3, "pg1", 1, "pg2"));

        // When
        Optional<CandidateChoice.Outcome.Refused> veto =
                dataLoss.veto(spec, rules, standbys(NEAR), new Verdict.Silent(), "pg1");

        // Then
        assertThat(veto).isEmpty();
    }

    @Test
    void shouldNotObjectIfAStandbyIsWithinTheLagLimit() {
        // Given
        dataLoss.recordPrimaryPosition(topology, primary(WRITTEN));

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = dead(standbys(NEAR));

        // Then
        assertThat(veto).isEmpty();
    }

    @Test
    void shouldObjectIfNoStandbyIsWithinTheLagLimit() {
        // Given
        dataLoss.recordPrimaryPosition(topology, primary(FAR));

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = dead(standbys(NEAR));

        // Then
        assertThat(veto)
                .hasValueSatisfying(refused -> {
                    assertThat(refused.veto()).isEqualTo(Veto.MAY_LOSE_COMMITS);
                    assertThat(refused.nodes().get("pg1"))
                            .contains("2096896 bytes more", "is 1048576");
                });
    }

    @Test
    void shouldObjectIfThePrimaryWasNotSeenInThisEpoch() {
        // Given
        dataLoss.recordPrimaryPosition(topology, primary(WRITTEN));
        dataLoss.recordPrimaryPosition(
                Fixtures.topology(Fixtures.rule(4, "pg1", 0, "pg2")), new Evidence(Map.of()));

        // When
        Optional<CandidateChoice.Outcome.Refused> veto = dead(standbys(NEAR));

        // Then
        assertThat(veto).isPresent();
    }

    /**
     * A silent primary may only be cut off, and may keep acknowledging commits without any standby.
     */
    @Test
    void shouldObjectIfThePrimaryIsOnlySilent() {
        // Given
        dataLoss.recordPrimaryPosition(topology, primary(WRITTEN));

        // When
        Optional<CandidateChoice.Outcome.Refused> veto =
                dataLoss.veto(spec, List.of(none), standbys(NEAR), new Verdict.Silent(), "pg1");

        // Then
        assertThat(veto).isPresent();
    }

    /**
     * A pending rule with n = 0 counts too, because a walsender may have released commits under it.
     */
    @Test
    void shouldObjectOnAccountOfOneRuleAmongSeveral() {
        // When
        Optional<CandidateChoice.Outcome.Refused> veto =
                dataLoss.veto(
                        spec,
                        List.of(Fixtures.rule(3, "pg1", 1, "pg2"), none),
                        standbys(NEAR),
                        new Verdict.Dead(),
                        "pg1");

        // Then
        assertThat(veto).isPresent();
    }

    private Optional<CandidateChoice.Outcome.Refused> dead(Evidence evidence) {
        return dataLoss.veto(spec, List.of(none), evidence, new Verdict.Dead(), "pg1");
    }

    private static Evidence primary(String written) {
        return seen(Map.of("pg1", state(false, written, null)));
    }

    private static Evidence standbys(String received) {
        return seen(
                Map.of(
                        "pg2", state(true, null, received),
                        "pg3", state(true, null, "0/2000000")));
    }

    private static Evidence seen(Map<String, NodeState> states) {
        Map<String, Map<String, AgedObservation>> observations = new HashMap<>();
        states.forEach((node, state) ->
                observations.put(
                        node,
                        Map.of(
                                "a",
                                new AgedObservation(
                                        new NodeObserved(
                                                "orders",
                                                "a",
                                                node,
                                                Instant.EPOCH,
                                                ProbeOutcome.ANSWERED,
                                                Instant.EPOCH,
                                                1,
                                                1,
                                                null,
                                                1.0,
                                                null,
                                                state,
                                                null,
                                                null,
                                                null,
                                                null),
                                        Duration.ZERO))));
        return new Evidence(observations);
    }

    private static NodeState state(
            boolean standby,
            @org.jspecify.annotations.Nullable String written,
            @org.jspecify.annotations.Nullable String received) {
        return new NodeState(
                standby, 1, written, received, received, false, false, "", null, "7000", 170011,
                List.of(), null, List.of(), Map.of(), null, null, null, null, null);
    }
}

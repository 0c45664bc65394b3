package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.ReplayBacklog;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** pg1 is the failed primary. */
class FailoverDelayTest {

    private static final ReplayBacklog SLOW = new ReplayBacklog(60 << 20, Duration.ofSeconds(30));

    private final DeciderFixture fixture = new DeciderFixture("").healthy();
    private final Topology topology = fixture.topology("pg1");

    @Test
    void shouldWaitForThePrimaryOnlyWhileNoOtherStandbyResponds() {
        // Given
        Duration limit = fixture.context.spec().failover().waitForPrimary();
        assertThat(forPrimary(fixture, Duration.ZERO)).isEmpty();

        // When
        fixture.refuses("pg3");

        // Then
        assertThat(forPrimary(fixture, limit.minusNanos(1)))
                .hasValueSatisfying(delay -> {
                    assertThat(delay.text()).contains("up to 10m", "start pg1 or pg3");
                    assertThat(delay.nodes()).containsOnlyKeys("pg3");
                });
        assertThat(forPrimary(fixture, limit)).isEmpty();
    }

    @Test
    void shouldNotCountAStandbyThatMustBeReclonedUntilItIsAVoterAgain() {
        // Given
        List<EpochRecord> epochs =
                List.of(
                        new EpochRecord(
                                topology.epoch(),
                                EpochRecord.Outcome.SEALED,
                                null,
                                null,
                                List.of("pg3")));
        Function<Topology, Optional<FailoverDelay>> delay =
                current ->
                        FailoverDelay.forPrimary(
                                fixture.context.spec(),
                                current,
                                epochs,
                                fixture.evidence(),
                                Duration.ZERO);

        // When, Then
        assertThat(delay.apply(Fixtures.topology(Fixtures.rule(4, "pg1", 1, "pg2"))))
                .map(FailoverDelay::nodes)
                .contains(Map.of("pg3", "must be re-cloned"));
        assertThat(delay.apply(topology)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"durability: { whenShort: degrade }", "failover: { waitForPrimary: 0s }"})
    void shouldNotWaitIfTheClusterFileSaysSo(String setting) {
        // Given
        DeciderFixture other = new DeciderFixture("  " + setting + "\n").healthy();

        // When
        other.refuses("pg3");

        // Then
        assertThat(forPrimary(other, Duration.ZERO)).isEmpty();
    }

    @Test
    void shouldSpareTheStreamsOfAStalledPrimaryWhileAVoterReplays() {
        assertThat(forReplay(new Verdict.Silent(), SLOW, Duration.ZERO))
                .map(FailoverDelay::text)
                .hasValueSatisfying(text ->
                        assertThat(text)
                                .startsWith(
                                        "pg3 must first replay 60 MB of WAL, which takes about 30 s"));
        assertThat(forReplay(new Verdict.Silent(), SLOW, FailoverDelay.MAX_STALL)).isEmpty();
        assertThat(forReplay(new Verdict.Dead(), SLOW, Duration.ZERO)).isEmpty();
    }

    /** Only a revocation ends the queries that block replay. */
    @Test
    void shouldNotWaitForReplayThatIsNotAdvancing() {
        assertThat(
                        forReplay(
                                new Verdict.Silent(),
                                new ReplayBacklog(60 << 20, null),
                                Duration.ZERO))
                .isEmpty();
    }

    @Test
    void shouldNameTheSlowestOfTheVotersThatAreNeeded() {
        // Given
        ReplayBacklog faster = new ReplayBacklog(90 << 20, Duration.ofSeconds(5));
        Evidence evidence = fixture.evidence().withBacklogs(Map.of("pg2", SLOW, "pg3", faster));
        QuorumRule oneVoter =
                new QuorumRule(topology.epoch(), "pg1", new TreeSet<>(List.of("pg3")), 1);

        // Then
        assertThat(ReplayWait.of(topology.rules(), evidence)).contains(new ReplayWait("pg2", SLOW));
        assertThat(ReplayWait.of(List.of(oneVoter), evidence))
                .contains(new ReplayWait("pg3", faster));
        assertThat(ReplayWait.of(topology.rules(), evidence.without(List.of("pg3")))).isEmpty();
    }

    private Optional<FailoverDelay> forPrimary(DeciderFixture cluster, Duration failingFor) {
        return FailoverDelay.forPrimary(
                cluster.context.spec(), topology, List.of(), cluster.evidence(), failingFor);
    }

    private Optional<FailoverDelay> forReplay(
            Verdict verdict, ReplayBacklog backlog, Duration failingFor) {
        return FailoverDelay.forReplay(
                topology,
                verdict,
                fixture.evidence().withBacklogs(Map.of("pg3", backlog)),
                failingFor);
    }
}

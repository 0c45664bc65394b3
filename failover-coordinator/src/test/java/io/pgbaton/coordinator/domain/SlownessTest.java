package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import io.pgbaton.coordinator.domain.finding.Findings;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Redialing;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the verdicts and findings when nodes or monitors are slow, or the monitors are cut off. */
class SlownessTest {

    private static final ClusterSpec SPEC = Fixtures.spec(3);
    private static final Topology TOPOLOGY = Fixtures.topology(3, 1);
    private static final String[] ALL = {"a", "b", "c"};
    private static final Set<String> VOTERS = Set.of("pg2", "pg3");

    private final EvidenceBuilder seen = new EvidenceBuilder();

    @Test
    void shouldNotCountVotersAsCutOffWhileTheyReconnect() {
        // Given
        seen.silent("pg1", 9000, ALL).cutOff("pg2", "pg3");

        // When, Then
        assertThat(verdict(VOTERS).allowsFailover()).isFalse();
        assertThat(verdict(Set.of())).isEqualTo(new Verdict.Silent());
    }

    @Test
    void shouldNotWaitForReconnectingVotersIfThePrimaryRefusesConnections() {
        // Given
        seen.refused("pg1", 2, 100, ALL).cutOff("pg2", "pg3");

        // When, Then
        assertThat(verdict(VOTERS)).isEqualTo(new Verdict.Dead());
    }

    @ParameterizedTest
    @CsvSource({"3000, 2999, true", "3000, 3000, false", "1000, 1999, true", "1000, 2000, false"})
    void shouldGiveVotersTheSilenceButAtLeastTwoSecondsToReconnect(
            long silence, long elapsed, boolean inGrace) {
        // Given
        Redialing done = new Redialing.Done(VOTERS, Map.of(), 0);

        // When, Then
        assertThat(done.isInGrace(Duration.ofMillis(silence), elapsed * 1_000_000))
                .isEqualTo(inGrace);
    }

    @Test
    void shouldNotCountAVoterAsCutOffWhoseAnswersTakeLongerThanTheyAreValid() {
        // Given
        seen.silent("pg1", 9000, ALL).cutOff("pg2", "pg3").latency("pg3", 1500);

        // When, Then
        assertThat(verdict(Set.of()).allowsFailover()).isFalse();
    }

    /**
     * The heartbeats are an idle cluster's only writes, so the voters are dry whenever they fail.
     */
    @Test
    void shouldNotReportStuckForHeartbeatsThatFailedWhileTheMonitorsWereCutOff() {
        // Given
        for (String vantage : ALL) {
            seen.put(
                    EvidenceBuilder.seen(
                            "pg1",
                            vantage,
                            ProbeOutcome.ANSWERED,
                            2,
                            250,
                            EvidenceBuilder.primary()),
                    Duration.ZERO);
        }
        hangingHeartbeats();

        // When, Then
        assertThat(verdict(Set.of())).isEqualTo(new Verdict.Healthy());
    }

    @Test
    void shouldReportStuckOnlyIfTheProbesAreAnsweredPromptly() {
        // Given
        seen.answered("pg1", ALL);
        hangingHeartbeats();
        Verdict prompt = verdict(Set.of());

        // When
        seen.latency("pg1", 2500);

        // Then
        assertThat(prompt).isInstanceOf(Verdict.Stuck.class);
        assertThat(verdict(Set.of())).isEqualTo(new Verdict.Healthy());
    }

    /**
     * After one commit timed out, the monitors keep their probe connections, but cannot log in
     * again.
     */
    @ParameterizedTest
    @CsvSource({"true, 5000, false", "true, 2000, true", "false, 5000, true"})
    void shouldDeclareFailedAsStuckOnlyIfACommitOrTheVotersConfirmItAfterTheRedial(
            boolean reconnected, long sinceTimeout, boolean declaredFailed) {
        // Given
        seen.answered("pg1", ALL);
        for (String vantage : ALL) {
            seen.heartbeat(
                    "pg1",
                    vantage,
                    new NodeObserved.Heartbeat(
                            3, HeartbeatOutcome.UNANSWERED, 9000, null, sinceTimeout));
        }
        (reconnected ? seen.streaming("pg2", "pg3") : seen.cutOff("pg2", "pg3"))
                .dry("pg2", 9000)
                .dry("pg3", 9000);
        Redialing done = new Redialing.Done(VOTERS, Map.of(), 0);
        Duration silence = SPEC.failover().silence();

        // When, Then
        assertThat(
                        done.provesFailure(
                                verdict(Set.of()), TOPOLOGY.rules(), silence, silence.toNanos()))
                .isEqualTo(declaredFailed);
    }

    @Test
    void shouldPreferAPromptAnswerToALateOneThatArrivedAfterIt() {
        // Given
        seen.silent("pg1", 9000, ALL)
                .cutOff("pg2", "pg3")
                .latency("pg3", 900)
                .aged("pg3", Duration.ZERO);
        seen.state("pg3", EvidenceBuilder.standby("streaming", 10L), "b");

        // When, Then
        assertThat(verdict(Set.of()).allowsFailover()).isFalse();
    }

    @Test
    void shouldWarnOfASlowPrimaryWhoseHeartbeatsCommit() {
        // Given
        seen.answered("pg1", ALL).heartbeats("pg1", HeartbeatOutcome.COMMITTED, 9000, ALL);
        seen.latency("pg1", 480).streaming("pg2", "pg3");

        // When, Then
        assertThat(findings(Set.of(), VOTERS))
                .extracting(Finding::kind, Finding::subject, Finding::critical)
                .containsExactly(tuple(Kind.NODE_SLOW, "pg1", false));
    }

    @Test
    void shouldReportWritesAsUnknownIfASlowPrimaryMissesAProbe() {
        // Given
        seen.answered("pg1", ALL).latency("pg1", 2000).aged("pg1", Duration.ofMillis(1500));
        seen.silent("pg1", 400, "a").streaming("pg2", "pg3");

        // When, Then
        assertThat(findings(Set.of(), VOTERS))
                .extracting(Finding::kind, Finding::critical)
                .containsExactly(tuple(Kind.WRITES_UNPROVEN, false), tuple(Kind.NODE_SLOW, false));
    }

    @Test
    void shouldStillReportThatASlowPrimaryHasNoStandbys() {
        // Given
        seen.answered("pg1", ALL).heartbeats("pg1", HeartbeatOutcome.UNANSWERED, 9000, ALL);
        seen.latency("pg1", 480).refused("pg2", 9, 9000, ALL).refused("pg3", 9, 9000, ALL);

        // When, Then
        assertThat(findings(Set.of(), Set.of()))
                .extracting(Finding::kind)
                .contains(Kind.NO_WRITES, Kind.NODE_SLOW, Kind.STANDBY_MISSING);
    }

    @Test
    void shouldReportASlowStandbyAsSlowWhileItsNextAnswerIsAwaited() {
        // Given
        seen.answered("pg1", ALL).heartbeats("pg1", HeartbeatOutcome.COMMITTED, 9000, ALL);
        seen.streaming("pg2", "pg3").latency("pg3", 2500).aged("pg3", Duration.ofSeconds(2));

        // When, Then
        assertThat(findings(Set.of(), Set.of("pg2")))
                .extracting(Finding::kind, Finding::subject)
                .containsExactly(tuple(Kind.NODE_SLOW, "pg3"));
    }

    @Test
    void shouldBlameOnlyTheMonitorsIfAllOfThemAreStarved() {
        // Given
        seen.answered("pg1", ALL).streaming("pg2", "pg3");
        List.of("pg1", "pg2", "pg3").forEach(node -> seen.aged(node, Duration.ofSeconds(3)));

        // When, Then
        assertThat(findings(Set.of("a", "b"), Set.of()))
                .extracting(Finding::kind, Finding::subject, Finding::critical)
                .containsExactly(
                        tuple(Kind.MONITOR_OVERLOADED, "a", true),
                        tuple(Kind.MONITOR_OVERLOADED, "b", true),
                        tuple(Kind.MONITOR_MISSING, "c", true));
    }

    @Test
    void shouldOnlyWarnOfOneOverloadedMonitor() {
        // Given
        seen.answered("pg1", ALL)
                .heartbeats("pg1", HeartbeatOutcome.COMMITTED, 9000, ALL)
                .streaming("pg2", "pg3");

        // When, Then
        assertThat(findings(Set.of("a"), VOTERS))
                .extracting(Finding::kind, Finding::critical)
                .containsExactly(tuple(Kind.MONITOR_OVERLOADED, false));
    }

    private void hangingHeartbeats() {
        seen.heartbeats("pg1", HeartbeatOutcome.UNANSWERED, 9000, ALL);
        seen.streaming("pg2", "pg3").dry("pg2", 9000).dry("pg3", 9000);
    }

    private Verdict verdict(Set<String> reconnecting) {
        return Judge.judge(SPEC, TOPOLOGY, seen.evidence(), reconnecting).verdict();
    }

    private List<Finding> findings(Set<String> overloaded, Set<String> following) {
        Evidence evidence = seen.evidence();
        ComponentStatus components =
                new ComponentStatus(
                        Map.of(),
                        overloaded,
                        3,
                        3,
                        List.of(),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        false,
                        null,
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        ComponentStatus.Addresses.NONE);
        return Findings.of(
                SPEC,
                TOPOLOGY,
                Judge.judge(SPEC, TOPOLOGY, evidence),
                evidence,
                components,
                following,
                Set.of());
    }
}

package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.LastAnswer;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the pre-flight checks of a forced failover. pg1 has the rule {@code ANY 1 (pg2,pg3)} and is
 * dead. pg2 responds, and pg3 is missing.
 */
class ForcePreflightTest {

    private final ClusterSpec spec = Fixtures.spec(3);
    private final Topology topology = Fixtures.topology(3, 1);
    private final List<QuorumRule> rules = new ArrayList<>(topology.rules());
    private final Map<String, LastAnswer> last = new HashMap<>();
    private final EvidenceBuilder seen =
            new EvidenceBuilder()
                    .refused("pg1", 9, 5000, "a", "b", "c")
                    .state("pg2", NodeStates.disconnectedStandby("0/3000000"), "a", "b", "c")
                    .silent("pg3", 5000, "a", "b", "c");
    private @Nullable Hold hold;
    private @Nullable Journal open;
    private boolean fenced;
    private List<String> accepted = List.of("pg3");

    @Test
    void shouldReportTheMissingVotersAndThatTheDataLossIsUnknown() {
        // Given
        last.put("pg1", answered(NodeStates.primary("0/3000100"), 12));
        last.put("pg3", answered(NodeStates.disconnectedStandby("0/3000080"), 45));

        // When
        FailoverReport report = report(null);

        // Then
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.to()).isEqualTo("pg2");
        assertThat(report.missing()).containsExactly("pg3");
        assertThat(report.seenBytes()).isEqualTo(0x100);
        assertThat(report.mostBytes()).isNull();
        assertThat(report.nodes())
                .containsExactly(
                        line("pg1", "old primary", "12 s ago", "0/3000100"),
                        line("pg2", "candidate", "now", "0/3000000"),
                        line("pg3", "MISSING voter", "45 s ago", "0/3000080"));
    }

    @Test
    void shouldReportNoDataLossIfEnoughVotersAreReachable() {
        // Given
        seen.state("pg3", NodeStates.disconnectedStandby("0/3000080"), "a", "b", "c");
        accepted = List.of();

        // When
        FailoverReport report = report(null);

        // Then
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.to()).isEqualTo("pg3");
        assertThat(report.missing()).isEmpty();
        assertThat(report.mostBytes()).isZero();
    }

    @Test
    void shouldSuggestASwitchoverIfThePrimaryIsHealthy() {
        // Given
        seen.answered("pg1", "a", "b", "c");

        // Then
        assertThat(objection("primary")).contains("use pgbaton switchover");
    }

    /** The old primary could keep committing with pg3, and there would be two primaries. */
    @Test
    void shouldRefuseWhileThePrimaryIsAliveAndAVoterIsMissing() {
        // Given
        seen.restarting("pg1", 9000, "c");
        fenced = true;

        // Then
        assertThat(objection("down pg1")).contains("still responds to vantage c");
    }

    @Test
    void shouldRefuseWhileAVoterStreamsFromThePrimary() {
        // Given
        seen.silent("pg1", 9000, "a", "b", "c")
                .state("pg2", NodeStates.following("pg2", "0/3000000"), "a", "b", "c");
        fenced = true;

        // Then
        assertThat(objection("down pg1")).contains("a voter still streams from pg1");
    }

    @Test
    void shouldTreatASilentNodeAsDownOnlyIfAnOperatorConfirmsIt() {
        // Given
        seen.silent("pg1", 9000, "a", "b", "c");

        // Then
        assertThat(objection("down pg1")).contains("--fenced");

        // When
        fenced = true;

        // Then
        assertThat(report(null).failedChecks()).isEmpty();
    }

    @Test
    void shouldNotRequireThePrimaryToBeDownIfEnoughVotersAreReachable() {
        // Given
        seen.silent("pg1", 9000, "a", "b", "c")
                .state("pg3", NodeStates.disconnectedStandby("0/3000000"), "a", "b", "c");

        // Then
        assertThat(report(null).failedChecks()).isEmpty();
    }

    @Test
    void shouldRefuseIfAVoterBecameUnreachableSinceTheReportWasShown() {
        // Given
        accepted = List.of();

        // Then
        assertThat(objection("accepted")).contains("pg3 became unreachable");
    }

    @Test
    void shouldRefuseTheRequestedNodeIfAnotherHasMoreWal() {
        // Given
        seen.state("pg3", NodeStates.disconnectedStandby("0/3000080"), "a", "b", "c");

        // When
        FailoverReport report = report("pg2");

        // Then
        assertThat(report.to()).isNull();
        assertThat(report.failedChecks())
                .extracting(Check::detail)
                .containsExactly("pg2 is behind pg3: 0/3000000 < 0/3000080");
    }

    @Test
    void shouldNotOverrideAnOperatorsHold() {
        // Given
        hold = new Hold(Hold.Kind.OPERATOR, "bob", "we move the racks", Fixtures.NOW, null);

        // Then
        assertThat(objection("hold")).contains("bob", "pgbaton release");

        // When
        hold = new Hold(Hold.Kind.AFTER_FAILOVER, "pgbaton", "failed over", Fixtures.NOW, null);

        // Then
        assertThat(report(null).failedChecks()).isEmpty();
    }

    @Test
    void shouldWaitForASwitchoverThatEndsByItself() {
        // Given
        open = begun(Journal.Kind.SWITCHOVER);

        // Then
        assertThat(objection("journal")).contains("PREPARING");
    }

    @Test
    void shouldCheckWhetherTheCandidateIsDownToo() {
        // Given
        open = chosen("pg2");
        seen.silent("pg2", 5000, "a", "b", "c")
                .state("pg3", NodeStates.disconnectedStandby("0/3000080"), "a", "b", "c");
        accepted = List.of("pg2");

        // Then
        assertThat(objection("down pg2")).contains("--fenced");

        // When
        seen.refused("pg2", 9, 5000, "a", "b", "c");
        FailoverReport report = report(null);

        // Then
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.to()).isEqualTo("pg3");
        assertThat(report.missing()).containsExactly("pg2");
    }

    @Test
    void shouldFindNoCandidateIfNoNodeResponds() {
        // Given
        seen.silent("pg2", 5000, "a", "b", "c");
        accepted = List.of("pg2", "pg3");

        // Then
        assertThat(objection("candidate")).isEqualTo("no standby is reachable");
    }

    private String objection(String check) {
        return report(null).failedChecks().stream()
                .filter(c -> c.name().equals(check))
                .map(Check::detail)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no objection: " + report(null)));
    }

    private FailoverReport report(@Nullable String to) {
        Evidence evidence = seen.evidence();
        ForcedFailoverRequest request =
                ForcedFailoverRequest.dryRun("1", "ann", "it burns", to, fenced, Fixtures.NOW)
                        .confirm("2", accepted, Fixtures.NOW);
        return new ForcePreflight(
                        spec,
                        topology,
                        rules,
                        evidence,
                        Judge.judge(spec, topology, evidence),
                        hold,
                        open,
                        last)
                .report(request);
    }

    private Journal chosen(String node) {
        QuorumRule rule = Fixtures.rule(4, node, 1, "pg3");
        rules.add(rule);
        return begun(Journal.Kind.FAILOVER)
                .withCandidate(
                        new Journal.Candidate(node, rule, new Fork(1, new Lsn(9), new Lsn(9))),
                        Map.of());
    }

    private static Journal begun(Journal.Kind kind) {
        return Journal.begin(new Epoch(4), 1, kind, "pg1", "dead", Fixtures.NOW);
    }

    private static LastAnswer answered(NodeState state, long secondsAgo) {
        return new LastAnswer(state, Duration.ofSeconds(secondsAgo));
    }

    private static FailoverReport.Line line(String node, String role, String seen, String end) {
        return new FailoverReport.Line(node, role, seen, Lsn.parse(end));
    }
}

package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the text of each pre-flight check of a forced failover. pg1 is dead, and pg2 and pg3
 * respond.
 */
class ForceChecksTest {

    private final Topology topology = Fixtures.topology(3, 1);
    private final List<QuorumRule> rules = new ArrayList<>(topology.rules());
    private final EvidenceBuilder seen =
            new EvidenceBuilder()
                    .refused("pg1", 9, 5000, "a", "b", "c")
                    .state("pg2", NodeStates.disconnectedStandby("0/3000000"), "a")
                    .state("pg3", NodeStates.disconnectedStandby("0/3000000"), "a");
    private @Nullable Hold hold;
    private @Nullable Journal open;
    private ForcedFailoverRequest request =
            ForcedFailoverRequest.dryRun("1", "ann", "it burns", null, false, Fixtures.NOW);

    /**
     * In a dry run the operator has not accepted anything yet, so the check "accepted" is absent.
     */
    @Test
    void shouldReportTheResultOfEachCheck() {
        // When
        FailoverReport report = report();

        // Then
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.checks())
                .extracting(Check::name)
                .containsExactly("primary", "hold", "journal", "candidate", "voters");
        assertThat(detail("primary"))
                .startsWith("pg1 is dead: connection refused twice at vantages [a, b, c]");
        assertThat(detail("hold")).isEqualTo("none");
        assertThat(detail("journal")).isEqualTo("no failover or switchover is in progress");
        assertThat(detail("candidate")).isEqualTo("pg2 has WAL up to 0/3000000");
        assertThat(detail("voters"))
                .isEqualTo("enough are reachable: no acknowledged commit will be lost");
        assertThat(report.seenBytes()).isZero();
    }

    @Test
    void shouldReportWhoAcceptedTheMissingVoters() {
        // Given
        seen.silent("pg3", 5000, "a");
        request = request.confirm("2", List.of("pg3"), Fixtures.NOW);

        // When, Then
        assertThat(report().failedChecks()).isEmpty();
        assertThat(detail("voters"))
                .isEqualTo(
                        "proceeding without pg3, which may have the only copy of acknowledged commits");
        assertThat(detail("down pg1")).isEqualTo("refuses connections from a majority of vantages");
        assertThat(detail("accepted")).isEqualTo("by ann");
        assertThat(report().mostBytes()).isNull();
    }

    @Test
    void shouldReportWhoDeclaredASilentPrimaryDown() {
        // Given
        seen.silent("pg1", 9000, "a", "b", "c").silent("pg3", 5000, "a");
        request = ForcedFailoverRequest.dryRun("1", "ann", "it burns", null, true, Fixtures.NOW);

        // When, Then
        assertThat(detail("down pg1"))
                .isEqualTo("does not respond, and is powered off or isolated according to ann");
        assertThat(preflight().downChecks(request))
                .isSubsetOf(report().checks())
                .extracting(Check::name)
                .containsExactly("down pg1");
    }

    @Test
    void shouldNotCheckWhetherAStandbyIsDown() {
        // Given
        seen.state("pg1", NodeStates.disconnectedStandby("0/3000000"), "a")
                .silent("pg3", 5000, "a");

        // When, Then
        assertThat(detail("down pg1")).isEqualTo("is a standby");
    }

    @Test
    void shouldReportWhoseHoldIsOverridden() {
        // Given
        hold = new Hold(Hold.Kind.AFTER_FAILOVER, "pgbaton", "failed over", Fixtures.NOW, null);

        // When, Then
        assertThat(detail("hold")).isEqualTo("held by pgbaton: failed over");
    }

    @Test
    void shouldContinueAnEpochWithoutAChosenCandidate() {
        // Given
        open = begun();

        // When, Then
        assertThat(detail("journal")).isEqualTo("epoch 4 is in phase REVOKING and continues");
        assertThat(report().failedChecks()).isEmpty();
    }

    @Test
    void shouldAbandonAnEpochThatReadoptsTheOldPrimary() {
        // Given
        open = begun().withPhase(RecoveryPhase.READOPTING);

        // When, Then
        assertThat(detail("journal"))
                .isEqualTo("epoch 4 is in phase READOPTING and will be abandoned for a new one");
    }

    /**
     * The candidate could commit with its own voters, whether or not enough of the old primary's
     * voters are reachable.
     */
    @Test
    void shouldCheckWhetherTheCandidateIsDownEvenIfNoVoterIsMissing() {
        // Given
        seen.silent("pg4", 9000, "a", "b", "c");
        open = chosen("pg4");

        // When, Then
        assertThat(report().missing()).isEmpty();
        assertThat(preflight().downChecks(request))
                .isSubsetOf(report().checks())
                .extracting(Check::name, Check::passed)
                .containsExactly(tuple("down pg4", false));
    }

    /** A switchover is the right advice for a healthy primary, but not while a journal is open. */
    @Test
    void shouldSuggestASwitchoverOnlyIfNoJournalIsOpen() {
        // Given
        seen.answered("pg1", "a", "b", "c");
        open = begun();

        // When, Then
        assertThat(report().failedChecks()).extracting(Check::name).containsExactly("primary");
        assertThat(detail("primary")).doesNotContain("switchover");
    }

    @Test
    void shouldReportWhyTheRequestedNodeIsIneligible() {
        // Given
        seen.state("pg3", NodeStates.disconnectedStandby("0/3000001"), "a");
        request = ForcedFailoverRequest.dryRun("1", "ann", "it burns", "pg2", false, Fixtures.NOW);

        // When, Then
        assertThat(detail("candidate")).isEqualTo("pg2 is behind pg3: 0/3000000 < 0/3000001");
        assertThat(report().to()).isNull();
    }

    /**
     * If a voter is missing, every standby's WAL position is compared. Otherwise only the voters'
     * positions are.
     */
    @Test
    void shouldCompareWithANonVoterOnlyIfAVoterIsMissing() {
        // Given
        seen.state("pg4", NodeStates.disconnectedStandby("0/9000000"), "a");

        // Then
        assertThat(report().to()).isEqualTo("pg2");

        // When
        seen.silent("pg3", 5000, "a");

        // Then
        assertThat(report().to()).isEqualTo("pg4");
    }

    private String detail(String name) {
        return report().checks().stream()
                .filter(check -> check.name().equals(name))
                .map(Check::detail)
                .findFirst()
                .orElse("no such check");
    }

    private FailoverReport report() {
        return preflight().report(request);
    }

    private ForcePreflight preflight() {
        Evidence evidence = seen.evidence();
        return new ForcePreflight(
                Fixtures.spec(4),
                topology,
                rules,
                evidence,
                Judge.judge(Fixtures.spec(4), topology, evidence),
                hold,
                open,
                Map.of());
    }

    private Journal chosen(String node) {
        QuorumRule rule = Fixtures.rule(4, node, 1, "pg2", "pg3");
        rules.add(rule);
        return begun().withCandidate(
                        new Journal.Candidate(node, rule, new Fork(1, new Lsn(9), new Lsn(9))),
                        Map.of());
    }

    private static Journal begun() {
        return Journal.begin(new Epoch(4), 1, Journal.Kind.FAILOVER, "pg1", "dead", Fixtures.NOW);
    }
}

package io.pgbaton.coordinator.domain.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.domain.site.TakeoverReadiness;
import io.pgbaton.cluster.domain.site.TakeoverReadiness.State;
import io.pgbaton.coordinator.domain.Judgements;
import io.pgbaton.coordinator.domain.SiteViewBuilder;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the pre-flight checks and reports at site b, when site a was the last active site. */
class SiteChecksTest {
    private static final Topology AT_A = SiteViewBuilder.topology(5, "pg1", "pg2");

    private final SiteViewBuilder b =
            new SiteViewBuilder("b", "").standby("pg4", 5, "pg1", 9).standby("pg5", 5, "pg1", 4);

    @Test
    void shouldRequireOperatorConfirmationForEachUnresponsiveNode() {
        assertThat(objections(forced(b.refusing("pg1", "pg2"), false)))
                .singleElement()
                .asString()
                .contains("no response from pg3", "--fenced");
        assertThat(objections(forced(b, true))).isEmpty();
        assertThat(objections(forced(b.refusing("pg3"), false))).isEmpty();
    }

    @Test
    void shouldNeverForceASiteFailoverWhileAPrimaryResponds() {
        assertThat(objections(forced(b.primary("pg2", 6), true)))
                .singleElement()
                .asString()
                .contains("pg2 is running and accepts writes");
    }

    @Test
    void shouldNotForceAFailoverToASiteThatCouldNotCommit() {
        assertThat(
                        objections(
                                forced(
                                        new SiteViewBuilder("b", "").standby("pg4", 5, "pg1", 0),
                                        true)))
                .singleElement()
                .asString()
                .contains("only pg4 responds");
    }

    @Test
    void shouldReportDataLossBasedOnTheMostAdvancedNode() {
        assertThat(forced(b, true).getLast().detail()).contains("after 2026-12-01T11:59:56Z");
    }

    /**
     * The newest heartbeats at this site are from its own last epoch, and say nothing about the
     * other site's data.
     */
    @Test
    void shouldNotReportASiteAsCompleteBeforeItHasRejoined() {
        // Given
        SiteViewBuilder returning =
                new SiteViewBuilder("b", "")
                        .standby("pg4", 1000, "pg5", 0)
                        .standby("pg5", 1000, "pg5", 0);

        // When
        SiteReport report = report(returning, null);

        // Then
        assertThat(forced(returning, true).getLast().detail()).startsWith("unknown");
        assertThat(report.describe(SiteViewBuilder.NOON))
                .endsWith("its replication lag is unknown.");
        assertThat(SiteReports.describeLaggingNodes(report, returning.now().spec(), AT_A))
                .hasSize(2);
    }

    @Test
    void shouldNameLaggingNodesAndKeepTheLastKnownStateOfUnreachableOnes() {
        // Given
        SiteReport before = report(b.primary("pg1", 5).standby("pg4", 5, "pg1", 61), null);

        // When
        SiteReport gone = report(new SiteViewBuilder("b", ""), before);

        // Then
        assertThat(SiteReports.describeLaggingNodes(before, b.now().spec(), AT_A))
                .containsExactly("pg4 (replicating, complete until 2026-12-01T11:58:59Z)");
        assertThat(before.describe(SiteViewBuilder.NOON))
                .isEqualTo(
                        "Site a is active. Site b is the standby site; its data is complete up to 2026-12-01T11:59:56Z, 4 s behind.");
        assertThat(gone.completeUntil()).isEqualTo(before.completeUntil());
        assertThat(before.describe(SiteViewBuilder.NOON.plusSeconds(31)))
                .startsWith("The state of the sites is unknown");
    }

    @Test
    void shouldAcceptAStandbyThatIsOneSecondBehindABusyPrimary() {
        // Given
        b.primary("pg1", 5, 100L << 20).standby("pg4", 5, "pg1", 1).standby("pg5", 5, "pg1", 2);

        // Then
        assertThat(objections(checks(b).forStandbySite(Readiness.NO_PROBLEMS, List.of())))
                .containsExactly("pg5 is 100 MB behind; try again once it has caught up");
    }

    @Test
    void shouldRequestTheActiveRoleOnlyWhileAllLocalNodesFollow() {
        assertThat(objections(checks(b).forStandbySite(Readiness.NO_PROBLEMS, List.of())))
                .singleElement()
                .asString()
                .contains("--force");
        assertThat(
                        objections(
                                checks(b.primary("pg1", 5))
                                        .forStandbySite(Readiness.NO_PROBLEMS, List.of())))
                .isEmpty();
        assertThat(
                        objections(
                                checks(b.standby("pg5", 4, "pg1", 0))
                                        .forStandbySite(Readiness.NO_PROBLEMS, List.of())))
                .containsExactly("pg5 does not stream from pg1");
    }

    @Test
    void shouldNotRequestTheActiveRoleIfNoMonitorWouldWatchThePrimary() {
        // Given
        List<Finding> parts =
                List.of(
                        new Finding(Finding.Kind.MONITOR_MISSING, "a", true, "no monitor"),
                        new Finding(Finding.Kind.KAFKA_AWAY, "orders", false, "no Kafka"));

        // When, Then
        assertThat(
                        objections(
                                checks(b.primary("pg1", 5))
                                        .forStandbySite(Readiness.NO_PROBLEMS, parts)))
                .containsExactly("no monitor");
    }

    @Test
    void shouldWaitOnlyIfEveryFailedCheckMayPassByItself() {
        Check link = new Check("link", false, "pg1 is unreachable");

        assertThat(SiteChecks.mayPassSoon(List.of(link, new Check("hold", true, "none")))).isTrue();
        assertThat(SiteChecks.mayPassSoon(List.of(link, new Check("hold", false, "ann"))))
                .isFalse();
        assertThat(SiteChecks.mayPassSoon(List.of(new Check("link", true, "")))).isFalse();
    }

    @Test
    void shouldHandOverFromAHealthySiteWithTheSameClusterFile() {
        // Given
        SiteChecks a = checks(active().standby("pg5", 5, "pg1", 0));
        List<String> nodes = SiteChecks.declaredNodes(b.now().spec());

        // Then
        assertThat(nodes).hasSize(5).contains("pg1 at the first", "pg4 at the second");
        assertThat(failedAtHandover(a, nodes)).isEmpty();
        assertThat(failedAtHandover(a, nodes.subList(0, 4))).containsExactly("files");
    }

    @Test
    void shouldNotHandOverWhileANodeOfTheOtherSiteDoesNotRespond() {
        assertThat(failedAtHandover(checks(active()), SiteChecks.declaredNodes(b.now().spec())))
                .containsExactly("rollback");
    }

    @ParameterizedTest
    @CsvSource({"OPERATOR, 1", "AFTER_FAILOVER, 0", "FLEET_BUDGET, 0"})
    void shouldLetOnlyAnOperatorsHoldBlockATakeover(Hold.Kind kind, int failed) {
        // Given
        Hold hold = new Hold(kind, "dba", "maintenance", SiteViewBuilder.NOON, null);

        // When
        List<Check> checks =
                new SiteChecks(b.now(), AT_A, hold, Map.of())
                        .forForcedTakeover(new SiteActivationRequest.Force("fire", true));

        // Then
        assertThat(objections(checks))
                .hasSize(failed)
                .allMatch(text -> text.contains("pgbaton release"));
    }

    @Test
    void shouldForceTheLastActiveSiteToContinueOnlyIfOneOfItsNodesResponds() {
        // Given
        SiteViewBuilder a = new SiteViewBuilder("a", "");

        // Then
        assertThat(objections(forced(a, true)))
                .singleElement()
                .asString()
                .startsWith("no node of this site");
        assertThat(objections(forced(a.disconnected("pg2", 5, "pg1"), true))).isEmpty();
    }

    @Test
    void shouldNotReportATakeoverAsReadyUnlessThatIsKnown() {
        Instant now = SiteViewBuilder.NOON;
        Readiness unchecked =
                new Readiness(
                        List.of(),
                        new TreeMap<>(),
                        List.of(ReadinessFinding.weak("pg2", "whether it matches")));

        assertThat(takeover(Readiness.NO_PROBLEMS, now).reasons())
                .containsExactly("pg1 is unreachable or does not accept writes");
        b.primary("pg1", 5);
        TakeoverReadiness ready = takeover(Readiness.NO_PROBLEMS, now);
        assertThat(ready.state()).isEqualTo(State.READY);
        assertThat(
                        List.of(
                                ready.asOf(now.plusSeconds(60)),
                                takeover(Readiness.NO_PROBLEMS, null),
                                takeover(Readiness.NO_PROBLEMS, now.minusSeconds(301)),
                                takeover(unchecked, now)))
                .allMatch(result -> result.state() == State.UNKNOWN);
        assertThat(
                        takeover(
                                        new Readiness(
                                                List.of(
                                                        ReadinessFinding.unfit(
                                                                "pg4", "lacks postgis"))),
                                        now)
                                .describe())
                .contains("NOT READY", "pg4: lacks postgis");
    }

    private TakeoverReadiness takeover(Readiness readiness, @Nullable Instant checkedAt) {
        return new SiteChecks(b.now(), AT_A, null, Map.of())
                .takeover(readiness, checkedAt, List.of(), SiteViewBuilder.NOON);
    }

    /** Returns the view from site a, to which pg5 does not respond. */
    private static SiteViewBuilder active() {
        return new SiteViewBuilder("a", "").primary("pg1", 5).standby("pg4", 5, "pg1", 0);
    }

    private static List<String> failedAtHandover(SiteChecks checks, List<String> nodes) {
        return checks
                .forActiveSite(
                        new SiteNote.Request("1", "dba", nodes, false, false, null),
                        Judgements.of(new Verdict.Healthy(), "answers"),
                        Optional.empty())
                .stream()
                .filter(check -> !check.passed())
                .map(Check::name)
                .toList();
    }

    private static SiteReport report(SiteViewBuilder snapshots, @Nullable SiteReport before) {
        return SiteReports.of(
                snapshots.now(),
                SiteReport.Role.FOLLOWS,
                AT_A,
                List.of(),
                null,
                before,
                SiteViewBuilder.NOON);
    }

    private static List<Check> forced(SiteViewBuilder snapshots, boolean fenced) {
        return checks(snapshots).forForcedTakeover(new SiteActivationRequest.Force("fire", fenced));
    }

    private static SiteChecks checks(SiteViewBuilder snapshots) {
        return new SiteChecks(snapshots.now(), AT_A, null, Map.of());
    }

    private static List<String> objections(List<Check> checks) {
        return checks.stream().filter(check -> !check.passed()).map(Check::detail).toList();
    }
}

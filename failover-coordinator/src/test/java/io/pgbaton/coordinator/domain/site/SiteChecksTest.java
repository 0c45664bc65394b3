package io.pgbaton.coordinator.domain.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.coordinator.domain.SiteViewBuilder;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.operations.readiness.Readiness;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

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
    void shouldRequestTheActiveRoleOnlyWhileAllLocalNodesFollow() {
        assertThat(objections(checks(b).forStandbySite(Readiness.GOOD, List.of())))
                .singleElement()
                .asString()
                .contains("--force");
        assertThat(
                        objections(
                                checks(b.primary("pg1", 5))
                                        .forStandbySite(Readiness.GOOD, List.of())))
                .isEmpty();
        assertThat(
                        objections(
                                checks(b.standby("pg5", 4, "pg1", 0))
                                        .forStandbySite(Readiness.GOOD, List.of())))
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
        assertThat(objections(checks(b.primary("pg1", 5)).forStandbySite(Readiness.GOOD, parts)))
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

    private static SiteReport report(SiteViewBuilder sights, @Nullable SiteReport before) {
        return SiteReports.of(
                sights.now(),
                SiteReport.Role.FOLLOWS,
                AT_A,
                List.of(),
                before,
                SiteViewBuilder.NOON);
    }

    private static List<Check> forced(SiteViewBuilder sights, boolean fenced) {
        return checks(sights).forForcedTakeover(new SiteActivationRequest.Force("fire", fenced));
    }

    private static SiteChecks checks(SiteViewBuilder sights) {
        return new SiteChecks(sights.now(), AT_A, null, Map.of());
    }

    private static List<String> objections(List<Check> checks) {
        return checks.stream().filter(check -> !check.passed()).map(Check::detail).toList();
    }
}

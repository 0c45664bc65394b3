package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.Lag;
import io.pgbaton.operations.readiness.Readiness;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how far a switchover's candidate may lag, and the pre-flight report of a healthy cluster.
 */
class PreflightBoundsTest {

    private static final long RECEIVED = 0x3000000L;

    private ClusterSpec spec = Fixtures.spec(3);
    private final Topology topology = Fixtures.topology(3, 1);
    private final Map<String, PoolReachability> pools = new HashMap<>();
    private final EvidenceBuilder seen = new EvidenceBuilder();

    PreflightBoundsTest() {
        primary(170011, NodeStates.sender("pg2", 7), NodeStates.sender("pg3", 0));
        standby("pg2", "streaming", RECEIVED - 5, 170011);
        standby("pg3", "streaming", RECEIVED, 170011);
    }

    @Test
    void shouldReportTheResultOfEachCheck() {
        assertThat(report("pg2").checks())
                .containsExactly(
                        passed("hold", "none"),
                        passed("primary", "pg1 is healthy: answers"),
                        passed("candidate", "pg2 is streaming, 7 bytes behind, 5 bytes to replay"),
                        passed("rule", "ANY 1 (\"pg2\", \"pg3\")"),
                        passed("voters", "enough are reachable"));
    }

    @Test
    void shouldRefuseIfClientsWouldWaitForTheReplayOfARequiredVoter() {
        // Given
        standby("pg3", "streaming", RECEIVED - Lag.MAX_BYTES - 1, 170011);

        // When, Then
        assertThat(report("pg2").checks())
                .filteredOn(check -> !check.passed())
                .singleElement()
                .extracting(SwitchoverReport.Check::detail)
                .asString()
                .startsWith("pg3 ")
                .endsWith("; clients would have to wait for that replay");
    }

    @Test
    void shouldAcceptACandidateJustWithinTheLagLimit() {
        // Given
        primary(170011, NodeStates.sender("pg2", Lag.MAX_BYTES));
        standby("pg2", "streaming", RECEIVED - Lag.MAX_BYTES, 170011);

        // When, Then
        assertThat(objection("pg2")).isEqualTo("none");
    }

    /**
     * After a restart, a standby replays its local WAL, so its replay position can be ahead of what
     * it has received.
     */
    @Test
    void shouldCountNoBacklogIfReplayIsAheadOfReceivedWal() {
        // Given
        standby("pg2", "streaming", RECEIVED + 99, 170011);

        // When, Then
        assertThat(report("pg2").checks().get(2).detail()).endsWith("0 bytes to replay");
    }

    @ParameterizedTest
    @CsvSource({
        "180000, 170011, pg2 runs an older major version",
        "170099, 170011, none",
        "160000, 170011, none"
    })
    void shouldNotGoBackToAnOlderMajorVersion(int primary, int standby, String objection) {
        // Given
        primary(primary, NodeStates.sender("pg2", 0));
        standby("pg2", "streaming", RECEIVED, standby);

        // When, Then
        assertThat(objection("pg2")).isEqualTo(objection);
    }

    @Test
    void shouldRefuseAReachableNodeThatDoesNotStream() {
        // When
        standby("pg2", "starting", RECEIVED, 170011);

        // Then
        assertThat(objection("pg2")).contains("does not stream");

        // When
        seen.state("pg2", NodeStates.disconnectedStandby("0/10"), "a");

        // Then
        assertThat(objection("pg2")).contains("does not stream");

        // When
        seen.state("pg2", NodeStates.primary("0/10"), "a");

        // Then
        assertThat(objection("pg2")).contains("is not a standby");

        // When
        seen.without("pg2", "a");

        // Then
        assertThat(objection("pg2")).contains("is unreachable");
    }

    @Test
    void shouldRefuseANodeThatIsStillCatchingUp() {
        // Given
        primary(170011, new NodeState.Sender("pg2", "catchup", "async", null, 0));

        // When, Then
        assertThat(objection("pg2")).contains("not among the primary's walsenders");
    }

    @Test
    void shouldReportWhyEachNodeIsIneligibleIfNoneQualifies() {
        // Given
        standby("pg2", "starting", RECEIVED, 170011);
        seen.without("pg3", "a");

        // When
        SwitchoverReport report = report(null);

        // Then
        assertThat(report.to()).isNull();
        assertThat(report.checks().get(2).detail())
                .isEqualTo(
                        "pg2 does not stream through this epoch's replication slot; pg3 is unreachable");
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, answers",
        "false, true, 'cannot queue its clients, so they will be disconnected'"
    })
    void shouldReportWhetherAPoolWillPause(boolean credentials, boolean passed, String detail) {
        // Given
        spec = withPool(credentials);
        pools.put("rw", new PoolReachability(true, "answers"));

        // When
        SwitchoverReport.Check check = report("pg2").checks().getLast();

        // Then
        assertThat(check).isEqualTo(new SwitchoverReport.Check("pool rw", passed, detail));
    }

    private String objection(String wanted) {
        return report(wanted).failedChecks().stream()
                .filter(check -> check.name().equals("candidate"))
                .map(SwitchoverReport.Check::detail)
                .findFirst()
                .orElse("none");
    }

    @ParameterizedTest
    @CsvSource({"hold, false", "settings, false", "rule, true", "voters, true"})
    void shouldWaitOnlyForChecksThatNeedNoOperator(String check, boolean waits) {
        assertThat(preflight(new Verdict.Healthy()).mayPassSoon(failing(check), null))
                .isEqualTo(waits);
    }

    @Test
    void shouldWaitForASuspectedPrimaryButNotForAReadOnlyOne() {
        assertThat(
                        preflight(new Verdict.Suspected(List.of("a")))
                                .mayPassSoon(failing("primary"), null))
                .isTrue();
        assertThat(preflight(new Verdict.ReadOnly()).mayPassSoon(failing("primary"), null))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"pg1, false", "pg2, false", "pg3, false", "pg4, true", "pg5, true", ", true"})
    void shouldWaitOnlyForACandidateThatCanCatchUp(@Nullable String wanted, boolean waits) {
        // Given: pg2 is not promotable, pg3 is not a standby, pg4 is disconnected, pg5 is
        // unreachable.
        spec = Fixtures.specNeverPromoting(5, "pg2");
        seen.answered("pg3", "a").cutOff("pg4");

        // Then
        assertThat(preflight(new Verdict.Healthy()).mayPassSoon(failing("candidate"), wanted))
                .isEqualTo(waits);
    }

    private SwitchoverReport report(@Nullable String wanted) {
        return preflight(new Verdict.Healthy()).report(wanted);
    }

    private static SwitchoverReport failing(String check) {
        return new SwitchoverReport(
                "pg1", null, List.of(new SwitchoverReport.Check(check, false, "")));
    }

    private Preflight preflight(Verdict verdict) {
        return new Preflight(
                spec,
                topology,
                topology.rules(),
                seen.evidence(),
                Judgements.of(verdict, "answers"),
                null,
                pools,
                Readiness.NO_PROBLEMS,
                null);
    }

    private static SwitchoverReport.Check passed(String name, String detail) {
        return new SwitchoverReport.Check(name, true, detail);
    }

    private void primary(int version, NodeState.Sender... senders) {
        seen.state(
                "pg1",
                new NodeState(
                        false,
                        1,
                        "0/3000000",
                        null,
                        null,
                        false,
                        false,
                        "",
                        null,
                        "7000",
                        version,
                        List.of(),
                        null,
                        List.of(senders),
                        Map.of(),
                        null,
                        null,
                        null,
                        null,
                        null),
                "a");
    }

    private void standby(String node, String status, long replayed, int version) {
        seen.state(
                node,
                new NodeState(
                        true,
                        1,
                        null,
                        "0/%X".formatted(RECEIVED),
                        "0/%X".formatted(replayed),
                        false,
                        false,
                        "",
                        null,
                        "7000",
                        version,
                        List.of(),
                        new NodeState.Receiver(status, "10.0.0.1", 5432, "pgbaton_3_" + node, 10L),
                        List.of(),
                        Map.of(),
                        null,
                        null,
                        null,
                        null,
                        null),
                "a");
    }

    private static ClusterSpec withPool(boolean credentials) {
        ClusterSpec three = Fixtures.spec(3);
        ClusterSpec.Pool pool =
                new ClusterSpec.Pool(
                        "rw",
                        ClusterSpec.PoolType.PGBOUNCER,
                        "10.0.0.9:6432",
                        List.of("orders"),
                        ClusterSpec.Route.PRIMARY,
                        Path.of("/fragment"),
                        credentials ? new ClusterSpec.Role("c", Path.of("/secret")) : null);
        return new ClusterSpec(
                three.name(),
                three.engine(),
                three.nodes(),
                three.credentials(),
                three.durability(),
                three.failover(),
                three.fence(),
                three.restart(),
                three.rejoin(),
                List.of(pool));
    }
}

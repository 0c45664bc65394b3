package io.pgbaton.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.CurrentVerdict;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.operations.status.Headline.Tone;
import io.pgbaton.operations.status.NodeCondition.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadlineTest {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    private static final Epoch EPOCH = new Epoch(2);

    private boolean quorum;
    private boolean degraded;
    private Topology topology;
    private @Nullable Member decider;
    private @Nullable CurrentVerdict verdict;
    private @Nullable Suspicion suspicion;
    private @Nullable Journal journal;
    private @Nullable Refusal refusal;

    private List<ClusterStatus.NodeLine> nodes;
    private List<ClusterStatus.PoolLine> pools = List.of();
    private final List<FiringAlert> alerts = new ArrayList<>();

    HeadlineTest() {
        quorum = true;
        decider = new Member("coordinator-1", "127.0.0.61:8082", NOON);
        topology = topology(1);
        nodes =
                List.of(
                        node("pg1", NodeRole.PRIMARY, Kind.WRITABLE, ""),
                        node("pg2", NodeRole.STANDBY, Kind.STREAMING, ""));
    }

    @Test
    void shouldNameTheNodeThatAcceptsWrites() {
        assertThat(headline())
                .isEqualTo(
                        new Headline(
                                Tone.GOOD,
                                "pg1 is the primary; each commit waits for 1 of 2 standbys."));
    }

    @Test
    void shouldReportTheRiskToCommitsWithoutAStandby() {
        // Given
        topology = topology(0);
        degraded = true;

        // When
        Headline headline = headline();

        // Then
        assertThat(headline.tone()).isEqualTo(Tone.WARNING);
        assertThat(headline.text())
                .endsWith("do not wait for any standby, and may be lost if it fails.");
    }

    @Test
    void shouldNotReportAFencedPrimaryAsWritable() {
        // Given
        nodes = List.of(node("pg1", NodeRole.PRIMARY, Kind.FENCED, ""));

        // When, then
        assertThat(headline())
                .isEqualTo(
                        new Headline(
                                Tone.TROUBLE,
                                "pg1 is the recorded primary, but accepts no writes: it is fenced."));
    }

    @Test
    void shouldNameTheNodesThatAreDown() {
        // Given
        nodes =
                List.of(
                        node("pg1", NodeRole.PRIMARY, Kind.WRITABLE, ""),
                        node("pg2", NodeRole.STANDBY, Kind.DOWN, " (3/3 vantages)"));

        // When
        Headline headline = headline();

        // Then
        assertThat(headline.tone()).isEqualTo(Tone.WARNING);
        assertThat(headline.text()).endsWith("pg2 is down (3/3 vantages).");
    }

    @Test
    void shouldReportWhyNoStandbyReplacesADeadPrimary() {
        // Given
        verdict = new CurrentVerdict(EPOCH, "pg1", "dead", NOON, "refused");
        refusal = new Refusal(EPOCH, "too-few-reachable", "too few are reachable", Map.of(), NOON);

        // When
        Headline headline = headline();

        // Then
        assertThat(headline)
                .isEqualTo(
                        new Headline(
                                Tone.TROUBLE,
                                "pg1 is dead, and no standby is being promoted: too few are reachable."));
    }

    @ParameterizedTest
    @CsvSource({
        "unreachable-from, WARNING, pg1 is unreachable from some vantages: why.",
        "disk-full, TROUBLE, pg1 has a full disk: why.",
        "overheated, TROUBLE, pg1 is overheated: why."
    })
    void shouldDescribeKnownAndUnknownVerdicts(String label, Tone tone, String text) {
        // Given
        verdict = new CurrentVerdict(EPOCH, "pg1", label, NOON, "why");

        // When, then
        assertThat(headline()).isEqualTo(new Headline(tone, text));
    }

    @Test
    void shouldReportProgressWhileThePrimaryChanges() {
        // Given
        suspicion = new Suspicion(EPOCH, "pg1", NOON, List.of("a"));
        Headline suspected = headline();
        journal = Journal.begin(EPOCH.next(), 1, Journal.Kind.FAILOVER, "pg1", "dead", NOON);

        // When
        Headline moving = headline();

        // Then
        assertThat(suspected)
                .isEqualTo(
                        new Headline(
                                Tone.BUSY,
                                "pg1 may be down: clients are paused until that is decided."));
        assertThat(moving)
                .isEqualTo(new Headline(Tone.BUSY, "Replacing the primary pg1 (phase: revoking)."));
    }

    @Test
    void shouldWarnIfNoStandbyCouldReplaceThePrimary() {
        // Given
        decider = null;
        Headline alone = headline();
        quorum = false;

        // When
        Headline withoutStore = headline();

        // Then
        assertThat(alone.tone()).isEqualTo(Tone.TROUBLE);
        assertThat(alone.text()).contains("No failover-coordinator is running");
        assertThat(withoutStore.tone()).isEqualTo(Tone.TROUBLE);
        assertThat(withoutStore.text())
                .startsWith("The health-monitors see pg1 accepting writes. etcd has no quorum");
    }

    /** Patroni demotes its leader when it cannot reach etcd. */
    @Test
    void shouldReportThatNoNodeAcceptsWritesWithoutEtcd() {
        // Given
        quorum = false;
        nodes = List.of(node("pg1", NodeRole.STANDBY, Kind.NOT_STREAMING, ""));

        // When
        Headline headline = headline();

        // Then
        assertThat(headline.text()).startsWith("No node accepts writes: Patroni");
    }

    @Test
    void shouldCallForAnOperatorIfAnAlertIsCritical() {
        // Given
        alert("disk-full", "the disk of pg1 is full");

        // When
        Headline headline = headline();

        // Then
        assertThat(headline.tone()).isEqualTo(Tone.TROUBLE);
    }

    @Test
    void shouldTreatAnUnknownSeverityAsAWarning() {
        // Given
        alerts.add(new FiringAlert("orders", "new", "notice", "text", "refusals.md", NOON));

        // When, then
        assertThat(headline().tone()).isEqualTo(Tone.WARNING);
    }

    @Test
    void shouldBeginWithWhyWritesWait() {
        // Given
        alert("not-ready", "something");
        alert("no-writes", "writes wait: pg2 refuses connections; start it");

        // When
        Headline headline = headline();

        // Then
        assertThat(headline)
                .isEqualTo(
                        new Headline(
                                Tone.TROUBLE, "Writes wait: pg2 refuses connections; start it."));
    }

    @ParameterizedTest
    @CsvSource({
        "STANDBY, STREAMING, '', true",
        "STANDBY, DELAYED, '', true",
        "STANDBY, STREAMING, ', replay paused', false",
        "STANDBY, NOT_STREAMING, '', false",
        "OLD_PRIMARY, STRAY_WRITABLE, '', false"
    })
    void shouldCountOnlyAPlainlyReplicatingStandbyAsHealthy(
            NodeRole role, Kind kind, String details, boolean healthy) {
        // Given
        nodes = List.of(nodes.getFirst(), node("pg2", role, kind, details));

        // When, then
        assertThat(HealthProblems.of(status()).isEmpty()).isEqualTo(healthy);
    }

    @Test
    void shouldNotCountAServingPoolWithARemarkAsHealthy() {
        // Given
        pools = List.of(servingPool("a", ""), servingPool("b", ", routes to pg2:5432 instead"));

        // When, then
        assertThat(HealthProblems.of(status()))
                .containsExactly("pool b: serving, routes to pg2:5432 instead");
    }

    @Test
    void shouldSerializeRolesAndStatesAsPlainStrings() {
        // Given
        nodes =
                List.of(
                        node(
                                "pg1",
                                NodeRole.PRIMARY_IN_RECOVERY,
                                Kind.NOT_STREAMING,
                                ", replay paused"));
        pools = List.of(servingPool("a", ""));

        // When, then
        assertThat(Json.write(status()))
                .contains(
                        "\"role\":\"primary, in recovery\"",
                        "\"state\":\"not streaming, replay paused\"",
                        "\"state\":\"serving\"");
    }

    private static ClusterStatus.PoolLine servingPool(String name, String details) {
        return new ClusterStatus.PoolLine(
                name,
                "pgbouncer",
                "pg1:5432",
                2L,
                new PoolCondition(PoolCondition.Kind.SERVING, details));
    }

    private void alert(String name, String text) {

        alerts.add(
                new FiringAlert(
                        "orders", name, Severity.CRITICAL, text, "refusals.md#" + name, NOON));
    }

    private Headline headline() {
        return Headline.of(status());
    }

    private ClusterStatus status() {
        return new ClusterStatus(
                "orders",
                NOON,
                quorum,
                decider,
                topology,
                degraded,
                null,
                verdict,
                suspicion,
                null,
                journal,
                refusal,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                List.of(),
                new TreeMap<>(),
                nodes,
                List.of(),
                pools,
                List.of(),
                alerts,
                List.of());
    }

    private static Topology topology(int n) {
        QuorumRule rule = new QuorumRule(EPOCH, "pg1", new TreeSet<>(List.of("pg2", "pg3")), n);
        return new Topology(EPOCH, "pg1", rule, null, 2, NOON, "failover");
    }

    private static ClusterStatus.NodeLine node(
            String name, NodeRole role, Kind kind, String details) {
        return new ClusterStatus.NodeLine(
                name,
                "10.0.0.1:5432",
                role,
                "eu",
                new NodeCondition(kind, details),
                2,
                null,
                null,
                2L,
                null,
                null,
                null);
    }
}

package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.Lag;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PreflightTest {

    private static final Epoch EPOCH = new Epoch(3);

    private ClusterSpec spec = Fixtures.spec(3);
    private Topology topology = Fixtures.topology(3, 1);
    private @Nullable Hold hold;
    private Readiness readiness = Readiness.NO_PROBLEMS;
    private final Map<String, NodeState> standbys = new HashMap<>();
    private final List<NodeState.Sender> senders = new ArrayList<>();
    private final Map<String, PoolReachability> pools = new HashMap<>();
    private final EvidenceBuilder seen = new EvidenceBuilder();

    PreflightTest() {
        streams("pg2", 0, 0);
        streams("pg3", 0, 0);
    }

    @Test
    void shouldNotObjectIfTheClusterIsHealthy() {
        // When
        SwitchoverReport report = report("pg3");

        // Then
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.from()).isEqualTo("pg1");
        assertThat(report.to()).isEqualTo("pg3");
    }

    @Test
    void shouldPickTheBestEligibleNode() {
        // Given
        spec =
                Fixtures.spec(
                        List.of(
                                Fixtures.node("pg1", "eu", 100),
                                Fixtures.node("pg2", "us", 100),
                                Fixtures.node("pg3", "eu", 50)));

        // When
        SwitchoverReport report = report(null);

        // Then
        assertThat(report.to()).isEqualTo("pg3");
    }

    @Test
    void shouldSkipAnIneligibleCandidate() {
        // Given
        standbys.put("pg2", EvidenceBuilder.standby(null, null));

        // When
        SwitchoverReport report = report(null);

        // Then
        assertThat(report.to()).isEqualTo("pg3");
        assertThat(report.failedChecks()).isEmpty();
    }

    @Test
    void shouldRefuseANodeThatLags() {
        // Given
        senders.clear();
        streams("pg2", Lag.MAX_BYTES + 1, 0);

        // When, Then
        assertThat(objection("candidate", "pg2")).contains("bytes behind");
    }

    @Test
    void shouldRefuseANodeThatHasMuchToReplay() {
        // Given
        streams("pg2", 0, Lag.MAX_BYTES + 1);

        // When, Then
        assertThat(objection("candidate", "pg2")).contains("to replay");
    }

    @Test
    void shouldRefuseANodeThatCannotBePrimary() {
        // Given
        spec = Fixtures.specNeverPromoting(4, "pg3");

        // When, Then
        assertThat(objection("candidate", "pg1")).contains("is the primary");
        assertThat(objection("candidate", "pg3")).contains("promotable: false");
        assertThat(objection("candidate", "pg4")).contains("not a voter");
        assertThat(objection("candidate", "pg9")).contains("not in the cluster file");
    }

    @Test
    void shouldRefuseANodeThatDoesNotStreamFromThisEpochsPrimary() {
        // Given
        standbys.put("pg2", standby(0, "pgbaton_2_pg2", false));

        // When, Then
        assertThat(objection("candidate", "pg2")).contains("this epoch's replication slot");
    }

    @Test
    void shouldRefuseANodeThatThePrimaryDoesNotKnow() {
        // Given
        senders.clear();

        // When, Then
        assertThat(objection("candidate", "pg2")).contains("not among the primary's walsenders");
    }

    @Test
    void shouldRefuseAPausedReplay() {
        // Given
        standbys.put("pg2", standby(0, SlotNames.of(EPOCH, "pg2"), true));

        // When, Then
        assertThat(objection("candidate", "pg2")).contains("replay paused");
    }

    @Test
    void shouldRefuseWhileHeld() {
        // Given
        hold = new Hold(Hold.Kind.OPERATOR, "ann", "disk swap", Fixtures.NOW, null);

        // When, Then
        assertThat(objection("hold", "pg2")).contains("ann: disk swap");
    }

    /** An operator may need to move the primary off a host soon after a failover. */
    @Test
    void shouldIgnoreTheHoldThatAFailoverLeft() {
        // Given
        hold = new Hold(Hold.Kind.AFTER_FAILOVER, "pgbaton", "failed over", Fixtures.NOW, null);

        // When, Then
        assertThat(report("pg2").failedChecks()).isEmpty();
    }

    @Test
    void shouldRefuseWhileTheRuleIsBeingChanged() {
        // Given
        topology = topology.withPending(Fixtures.rule(3, "pg1", 1, "pg2"));

        // When, Then
        assertThat(objection("rule", "pg2")).contains("being changed");
    }

    @Test
    void shouldRefuseWhenTooFewVotersCouldBeRevoked() {
        // Given
        standbys.remove("pg3");

        // When, Then
        assertThat(objection("voters", "pg2")).contains("pg3=is unreachable");
    }

    /**
     * This happened in the lab: pg1 was still rejoining after epoch 2 while pg2 switched over to
     * its only voter.
     */
    @Test
    void shouldRefuseANodeThatWouldHaveNoStandbyToAcknowledge() {
        // Given
        topology = Fixtures.topology(Fixtures.rule(3, "pg1", 1, "pg2"));

        // When, Then
        assertThat(objection("candidate", "pg2")).contains("is the only voter");
    }

    @Test
    void shouldLetTwoNodesSwapRolesIfTheOldPrimaryMayBeRecloned() {
        // Given
        standbys.remove("pg3");
        spec = Fixtures.spec(2);
        topology = Fixtures.topology(Fixtures.rule(3, "pg1", 1, "pg2"));

        // When, Then
        assertThat(objection("candidate", "pg2")).contains("rejoin.reclone: ask");
        spec = Fixtures.recloning(spec);
        assertThat(report("pg2").failedChecks()).isEmpty();
    }

    @Test
    void shouldRefuseWhenThePrimaryIsNotHealthy() {
        // Given
        Judgement dead = Judgements.of(new Verdict.Dead(), "refused twice");

        // When
        SwitchoverReport report = report("pg2", dead);

        // Then
        assertThat(report.failedChecks())
                .extracting(SwitchoverReport.Check::name)
                .containsExactly("primary");
    }

    @Test
    void shouldRefuseAPoolThatIsSeenNotToAnswer() {
        // Given
        spec = withPool(spec);
        pools.put("rw", new PoolReachability(false, "does not answer: refused"));

        // When, Then
        assertThat(objection("pool rw", "pg2")).contains("does not answer");
    }

    /**
     * Clients of a PgBouncer in front of that pgpool would wait, because the pgpool could not be
     * rerouted.
     */
    @Test
    void shouldRefuseAPgpoolThatIsSeenNotToAnswer() {
        // Given
        spec = withPool(spec, ClusterSpec.PoolType.PGPOOL);
        pools.put("rw", new PoolReachability(false, "does not take the password"));

        // When, Then
        assertThat(objection("pool rw", "pg2")).contains("does not take the password");
    }

    @Test
    void shouldNotObjectToAnUnobservedPool() {
        // Given
        spec = withPool(spec);

        // When
        SwitchoverReport report = report("pg2");

        // Then
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.checks())
                .filteredOn(check -> check.name().equals("pool rw"))
                .singleElement()
                .matches(check -> check.detail().contains("not observed"));
    }

    /**
     * A switchover changes settings on both the old and the new primary, and revokes every voter.
     */
    @Test
    void shouldRefuseIfANodeCannotBeReconfigured() {
        // Given
        readiness = new Readiness(List.of(ReadinessFinding.stuck("pg1", "stores no setting")));

        // Then
        assertThat(objection("settings", "pg2")).isEqualTo("pg1: stores no setting");

        // Given
        readiness = new Readiness(List.of(ReadinessFinding.stuck("pg3", "stores no setting")));

        // Then
        assertThat(objection("voters", "pg2")).contains("pg3=stores no setting");
        assertThat(objection("candidate", "pg3")).contains("stores no setting");
    }

    @Test
    void shouldReportAMinorDefectWithoutRefusing() {
        // Given
        readiness = new Readiness(List.of(ReadinessFinding.weak("pg3", "keeps WAL")));

        // Then
        assertThat(report("pg3").failedChecks()).isEmpty();
        assertThat(report("pg3").checks())
                .anyMatch(check -> check.detail().equals("pg3: keeps WAL"));
    }

    /** What only the switchover itself can verify is reported as unknown, and does not block it. */
    @Test
    void shouldReportWhatOnlyTheSwitchoverItselfCanVerify() {
        // Given
        readiness =
                new Readiness(
                        List.of(), new TreeMap<>(Map.of("pg3", "whether it lets pg2 follow")));

        // When
        SwitchoverReport report = report("pg3");

        // Then
        assertThat(report.failedChecks()).isEmpty();
        assertThat(report.hasUnknown()).isTrue();
        assertThat(report.checks())
                .anyMatch(check ->
                        check.detail()
                                .equals(
                                        "pg3: whether it lets pg2 follow; if no standby can replicate from it, pg1 is reinstated as the primary after about 12 s"));
        assertThat(report("pg2").hasUnknown()).isFalse();
    }

    private String objection(String name, String wanted) {
        return report(wanted).failedChecks().stream()
                .filter(check -> check.name().equals(name))
                .map(SwitchoverReport.Check::detail)
                .findFirst()
                .orElse("no objection");
    }

    private SwitchoverReport report(@Nullable String wanted) {
        return report(wanted, Judgements.of(new Verdict.Healthy(), "answers"));
    }

    private SwitchoverReport report(@Nullable String wanted, Judgement judgement) {
        standbys.forEach((node, state) -> seen.state(node, state, "a", "b", "c"));
        seen.state("pg1", primary(), "a", "b", "c");
        return new Preflight(
                        spec,
                        topology,
                        topology.rules(),
                        seen.evidence(),
                        judgement,
                        hold,
                        pools,
                        readiness,
                        null)
                .report(wanted);
    }

    private void streams(String node, long behind, long backlog) {
        standbys.put(node, standby(backlog, SlotNames.of(EPOCH, node), false));
        senders.add(new NodeState.Sender(node, "streaming", "quorum", "0/3000000", behind));
    }

    private NodeState primary() {
        return new NodeState(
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
                170011,
                List.of(),
                null,
                List.copyOf(senders),
                Map.of(),
                null,
                null,
                null,
                null,
                null);
    }

    private static NodeState standby(long backlog, String slot, boolean paused) {
        long received = 0x3000000L;
        return new NodeState(
                true,
                1,
                null,
                "0/%X".formatted(received + backlog),
                "0/%X".formatted(received),
                paused,
                false,
                "",
                null,
                "7000",
                170011,
                List.of(),
                new NodeState.Receiver("streaming", "10.0.0.1", 5432, slot, 10L),
                List.of(),
                Map.of(),
                0.1,
                null,
                null,
                null,
                null);
    }

    private static ClusterSpec withPool(ClusterSpec spec) {
        return withPool(spec, ClusterSpec.PoolType.PGBOUNCER);
    }

    private static ClusterSpec withPool(ClusterSpec spec, ClusterSpec.PoolType type) {
        ClusterSpec.Pool pool =
                new ClusterSpec.Pool(
                        "rw",
                        type,
                        "10.0.0.9:6432",
                        List.of("orders"),
                        ClusterSpec.Route.PRIMARY,
                        Path.of("/fragment"),
                        new ClusterSpec.Role("pgbaton", Path.of("/secret")));
        return new ClusterSpec(
                spec.name(),
                spec.engine(),
                spec.nodes(),
                spec.credentials(),
                spec.durability(),
                spec.failover(),
                spec.fence(),
                spec.restart(),
                spec.rejoin(),
                List.of(pool));
    }
}

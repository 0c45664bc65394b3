package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that each kind of operator request correctly reports whether it is waiting, running or
 * finished.
 */
class OrderStatesTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final SwitchoverReport preflight =
            new SwitchoverReport(
                    "pg1",
                    "pg2",
                    List.of(
                            new SwitchoverReport.Check("hold", true, "none"),
                            new SwitchoverReport.Check("rule", false, "is being changed")));
    private final FailoverReport found =
            new FailoverReport(
                    "pg1", "pg2", preflight.checks(), List.of(), List.of("pg3"), 16L, null);

    private final SwitchoverRequest switchover =
            SwitchoverRequest.request("1", "ann", "pg2", null, false, NOW);
    private final ForcedFailoverRequest failover =
            ForcedFailoverRequest.dryRun("1", "ann", "it burns", null, false, NOW);
    private final RestartRequest restart = RestartRequest.request("1", "ann", null, false, NOW);

    @Test
    void shouldWaitUntilItIsBegun() {
        // Given
        List<OperatorRequest> asked = List.of(switchover, failover, restart);
        List<OperatorRequest> begun =
                List.of(
                        switchover.running(new Epoch(4), preflight),
                        failover.running(new Epoch(4), found),
                        restart.withPlan(
                                List.of(
                                        RestartRequest.RestartStep.waiting(
                                                "pg2", false, List.of()))));

        // Then
        assertThat(asked).allMatch(OperatorRequest::waiting).noneMatch(OperatorRequest::hasEnded);
        assertThat(begun).noneMatch(OperatorRequest::waiting).noneMatch(OperatorRequest::hasEnded);
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeFinishedOnceASwitchoverHasAResult(SwitchoverRequest.State state) {
        // Given
        boolean goesOn =
                EnumSet.of(SwitchoverRequest.State.ASKED, SwitchoverRequest.State.RUNNING)
                        .contains(state);

        // When, Then
        assertThat(switchover.endedWithoutChange(state, null, null).hasEnded()).isEqualTo(!goesOn);
    }

    @ParameterizedTest
    @EnumSource
    void shouldBeFinishedOnceAFailoverHasAResult(ForcedFailoverRequest.State state) {
        // Given
        boolean goesOn =
                EnumSet.of(ForcedFailoverRequest.State.ASKED, ForcedFailoverRequest.State.RUNNING)
                        .contains(state);

        // When, Then
        assertThat(failover.endedWithoutChange(state, null, null).hasEnded()).isEqualTo(!goesOn);
    }

    @Test
    void shouldReportWhyAFailoverIsNoLongerExecuted() {
        // When
        ForcedFailoverRequest withdrawn =
                failover.running(new Epoch(4), found).withdrawn("pg1 answers again");

        // Then
        assertThat(withdrawn.state()).isEqualTo(ForcedFailoverRequest.State.WITHDRAWN);
        assertThat(withdrawn.hasEnded()).isTrue();
        assertThat(withdrawn.runsIn(new Epoch(4))).isFalse();
        assertThat(withdrawn.answer()).isEqualTo("pg1 answers again");
    }

    @Test
    void shouldDescribeOnlyTheRisksThatTheOperatorAccepted() {
        assertThat(failover.describe()).isEqualTo("forced by ann: it burns");
    }

    @Test
    void shouldExpireIfARestartWasNotStarted() {
        assertThat(restart.expired(NOW.plus(RestartRequest.EXPIRES))).isFalse();
        assertThat(restart.expired(NOW.plus(RestartRequest.EXPIRES).plusMillis(1))).isTrue();
        assertThat(restart.withPlan(List.of()).expired(NOW.plusSeconds(9999))).isFalse();
    }

    @Test
    void shouldListTheFailedChecks() {
        assertThat(preflight.failedChecks())
                .extracting(SwitchoverReport.Check::name)
                .containsExactly("rule");
        assertThat(found.failedChecks())
                .extracting(SwitchoverReport.Check::name)
                .containsExactly("rule");
    }
}

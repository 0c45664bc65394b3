package io.pgbaton.coordinator.requests;

import static io.pgbaton.coordinator.decider.WritelessPrimary.FULL;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest.State;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.decider.WritelessPrimary;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how the decider handles the automatic switchover that it has requested because pg1 responds
 * but cannot write.
 */
class PolicyServedTest {

    private final WritelessPrimary pg1 = new WritelessPrimary("onDiskFull: switchover");

    /**
     * An operator's switchover requires a healthy primary, but an automatic one requires the
     * verdict that triggered it.
     */
    @Test
    void shouldBeginOnlyWhileTheTriggeringVerdictPersists() {
        // Given
        pg1.reportForSilence(FULL);

        // When
        serve(new Verdict.Healthy());

        // Then
        assertThat(objections()).containsExactly("primary");
    }

    /**
     * A switchover that could not be rolled back is not started. In this test no node is reachable.
     */
    @Test
    void shouldNotBeginIfANodeCannotStoreASetting() {
        // Given
        pg1.reportForSilence(FULL);

        // When
        serve(FULL);

        // Then
        assertThat(objections()).containsExactly("room");
        assertThat(pg1.fixture.journalStore.openJournal()).isEmpty();
        assertThat(pg1.asked().orElseThrow().state()).isEqualTo(State.REFUSED);
    }

    private void serve(Verdict verdict) {
        DeciderFixture fixture = pg1.fixture;
        new Switchovers(
                        fixture.decider(pg1.fleet()),
                        fixture.context,
                        fixture.journalStore,
                        new PoolPauses(fixture.store, "orders"),
                        new ReadinessWatch(fixture.context, () -> 0, new RoutineLogins(() -> 0)),
                        () -> 0)
                .handleRequest(pg1.topology, WritelessPrimary.judged(verdict), fixture.evidence());
    }

    private List<String> objections() {
        return pg1.asked().map(SwitchoverRequest::report).orElseThrow().failedChecks().stream()
                .map(SwitchoverReport.Check::name)
                .toList();
    }
}

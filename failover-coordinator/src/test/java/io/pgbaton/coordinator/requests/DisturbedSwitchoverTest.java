package io.pgbaton.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest.State;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.decider.WritelessPrimary;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests how long a switchover away from pg1 waits for a disturbance. Every login to a node times
 * out.
 */
class DisturbedSwitchoverTest {

    private final WritelessPrimary pg1 = new WritelessPrimary("onDiskFull: alert");
    private final DeciderFixture fixture = pg1.fixture.healthy();
    private final RecoveryContext context =
            fixture.context.withDialer((address, login, timeout) -> {
                throw new NodeException(NodeException.Kind.SILENT, null, "no answer");
            });
    private final ReadinessWatch readiness =
            new ReadinessWatch(context, () -> 0, new RoutineLogins(() -> 0));
    private long nanos;
    private final Switchovers switchovers =
            new Switchovers(
                    fixture.decider(pg1.fleet()),
                    context,
                    fixture.journalStore,
                    new PoolPauses(fixture.store, "orders"),
                    readiness,
                    () -> nanos);

    @Test
    void shouldPassItsChecksOnceThePrimaryIsSeenAgain() {
        // Given
        ask(null, true);
        fixture.refuses("pg1");
        State disturbed = serveAfter(0);

        // When
        fixture.healthy();

        // Then
        assertThat(disturbed.over()).isFalse();
        assertThat(serveAfter(9)).isEqualTo(State.CHECKED);
        assertThat(report().failedChecks()).isEmpty();
    }

    @Test
    void shouldRefuseAfterTenSecondsWithTheFailedChecks() {
        // Given
        ask("pg2", false);
        fixture.refuses("pg2");
        serveAfter(0);

        // When, Then
        assertThat(serveAfter(9).over()).isFalse();
        assertThat(serveAfter(1)).isEqualTo(State.REFUSED);
        assertThat(report().failedChecks())
                .extracting(SwitchoverReport.Check::name)
                .contains("candidate");
    }

    @Test
    void shouldRepeatTheFirstStepWhileThePrimaryIsSlow() {
        // Given
        ask(null, false);
        serveAfter(0);

        // When, Then
        assertThat(serveAfter(9).over()).isFalse();
        assertThat(serveAfter(1)).isEqualTo(State.REFUSED);
        assertThat(fixture.journalStore.openJournal()).isEmpty();
    }

    @Test
    void shouldRefuseAtOnceOnHold() {
        // Given
        fixture.journalStore
                .requests()
                .hold(new Hold(Hold.Kind.OPERATOR, "bob", "racks", DeciderFixture.NOW, null));
        ask(null, false);

        // When, Then
        assertThat(serveAfter(0)).isEqualTo(State.REFUSED);
    }

    @Test
    void shouldRefuseAtOnceToSwitchToThePrimary() {
        // Given
        ask("pg1", false);

        // When, Then
        assertThat(serveAfter(0)).isEqualTo(State.REFUSED);
    }

    @Test
    void shouldNotSwitchAwayFromThePrimaryThatAFailoverHasChosenMeanwhile() {
        // Given
        ask(null, false);
        fixture.refuses("pg1");
        serveAfter(0);

        // When
        serve(fixture.topology("pg2", 5));

        // Then
        assertThat(request().state()).isEqualTo(State.REFUSED);
        assertThat(request().reason()).contains("a failover took place");
    }

    private void ask(@Nullable String to, boolean dryRun) {
        fixture.journalStore
                .requests()
                .storeResult(
                        SwitchoverRequest.request(
                                "1", "ann", to, null, dryRun, DeciderFixture.NOW));
        readiness.check(
                new Promise(fixture.topology("pg1").epoch(), fixture.journalStore.token()), "pg1");
    }

    private State serveAfter(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        serve(fixture.topology("pg1"));
        return request().state();
    }

    private void serve(Topology topology) {
        switchovers.handleRequest(topology, fixture.judgement(topology), fixture.evidence());
    }

    private SwitchoverRequest request() {
        return fixture.journalStore.requests().switchover().orElseThrow();
    }

    private SwitchoverReport report() {
        return fixture.journalStore
                .requests()
                .switchover()
                .map(SwitchoverRequest::report)
                .orElseThrow();
    }
}

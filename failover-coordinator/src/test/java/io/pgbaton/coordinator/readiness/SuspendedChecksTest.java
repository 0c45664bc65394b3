package io.pgbaton.coordinator.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which readiness checks run after the coordinator has lost a lease. */
class SuspendedChecksTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private final DeciderContext decider =
            fixture.decider(new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty));
    private final RecoveryContext context = fixture.alerting();
    private final ReadinessWatch readiness = new ReadinessWatch(context, () -> 0, decider);

    @BeforeEach
    void loseALease() {
        decider.routineLogins().suspend();
    }

    @Test
    void shouldPostponeARoutineCheck() {
        assertThat(isCheckMade()).isFalse();
    }

    @Test
    void shouldCheckForAnOperationThatWaits() {
        assertThat(readiness.hasCheckedSince("a switchover")).isFalse();

        assertThat(isCheckMade()).isTrue();
    }

    @Test
    void shouldCheckAClusterThatIsKnownNotToBeReady() {
        fixture.store.put(
                Key.alert("orders", "not-ready", "orders"),
                new FiringAlert(
                        "orders",
                        "not-ready",
                        "critical",
                        "pg2 is not ready",
                        "refusals.md",
                        Instant.EPOCH));

        assertThat(isCheckMade()).isTrue();
    }

    private boolean isCheckMade() {
        readiness.check(new Promise(new Epoch(4), fixture.journalStore.token()), "pg1");
        return !readiness.due();
    }
}

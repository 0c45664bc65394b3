package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastingFindingsTest {

    private static final Finding GONE = new Finding(Kind.STANDBY_MISSING, "pg2", false, "gone");
    private static final Finding PAUSED = new Finding(Kind.POOL_PAUSED, "rw", true, "paused");
    private static final int TIMEOUT = (int) Kind.STANDBY_MISSING.firingDelay().toSeconds();

    private final DeciderFixture fixture = new DeciderFixture("");
    private Epoch epoch = new Epoch(4);
    private long nanos;

    @Test
    void shouldAlertOnceForAPersistentFinding() {
        // When
        lookFor(lasting(), TIMEOUT * 3, GONE);

        // Then
        await().until(() -> !fixture.reported.isEmpty());
        assertThat(fixture.reported)
                .singleElement()
                .isEqualTo(
                        new AlertOpened(
                                "orders",
                                "pg2",
                                "standby-missing",
                                "warning",
                                "gone",
                                "refusals.md#standby-missing",
                                DeciderFixture.NOW));
    }

    @Test
    void shouldNotAlertForATransientFinding() {
        // Given
        LastingFindings lasting = lasting();

        // When
        for (int times = 0; times < 5; times++) {
            lookFor(lasting, TIMEOUT - 2, GONE);
            lookFor(lasting, TIMEOUT);
        }

        // Then
        assertThat(fixture.store.list(Key.alertsPrefix("orders")).entries()).isEmpty();
    }

    /** A server that crashes repeatedly raises only one alert. */
    @Test
    void shouldRaiseOneAlertForAFlappingFinding() {
        // Given
        LastingFindings lasting = lasting();

        // When
        for (int times = 0; times < 30; times++) {
            lookFor(lasting, 5, GONE);
            lookFor(lasting, 5);
        }

        // Then
        await().until(() -> !fixture.reported.isEmpty());
        assertThat(fixture.reported).singleElement().isInstanceOf(AlertOpened.class);
    }

    @Test
    void shouldResolveAPredecessorsAlertOnceTheFindingIsGone() {
        // Given
        lookFor(lasting(), TIMEOUT + 1, GONE);
        await().until(() -> !fixture.store.list(Key.alertsPrefix("orders")).entries().isEmpty());
        await().until(() -> !fixture.reported.isEmpty());

        // When
        lookFor(lasting(), TIMEOUT);

        // Then
        await().until(() -> fixture.reported.size() > 1);
        assertThat(fixture.reported.getLast())
                .isEqualTo(
                        new AlertResolved("orders", "pg2", "standby-missing", DeciderFixture.NOW));
    }

    /** Nothing is checked while Patroni waits for its leader key to expire. */
    @Test
    void shouldNotCountTheTimeInWhichNothingWasChecked() {
        // Given
        LastingFindings lasting = new LastingFindings(fixture.store, fixture.context, () -> nanos);
        lookFor(lasting, 0, PAUSED);

        // When
        nanos += Duration.ofSeconds(20).toNanos();
        lookFor(lasting, 2, PAUSED);

        // Then
        assertThat(fixture.reported).isEmpty();

        // When
        lookFor(lasting, 15, PAUSED);

        // Then
        assertThat(fixture.reported).isNotEmpty();
    }

    @Test
    void shouldTimeAFindingFromZeroInANewEpoch() {
        // Given
        LastingFindings lasting = new LastingFindings(fixture.store, fixture.context, () -> nanos);
        lookFor(lasting, TIMEOUT - 2, GONE);

        // When
        epoch = epoch.next();
        lookFor(lasting, TIMEOUT - 2, GONE);

        // Then
        assertThat(fixture.reported).isEmpty();
    }

    private LastingFindings lasting() {
        return new LastingFindings(fixture.store, fixture.alerting(), () -> nanos);
    }

    private void lookFor(LastingFindings lasting, int seconds, Finding... found) {
        for (int second = 0; second <= seconds; second++) {
            lasting.update(epoch, List.of(found));
            nanos += Duration.ofSeconds(1).toNanos();
        }
    }
}

package io.pgbaton.coordinator.patroni;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.coordinator.alerts.MisroutedPoolAlert;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the alert for a Patroni cluster without a synchronous standby, which is normal for a few
 * seconds after each failover.
 */
class PatroniMaintenanceTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private final RecoveryContext context = fixture.patroni();
    private long epoch = 4;
    private long nanos;
    private final PatroniMaintenance maintenance = maintenance();

    @Test
    void shouldAlertOnceNoStandbyHasBeenSynchronousForAWhile() {
        // Given
        config("{\"synchronous_mode\":true}");

        // When
        keep();
        nanos += PatroniMaintenance.TIMEOUT.toNanos() - 1;
        keep();
        boolean early = !fixture.reported.isEmpty();
        nanos++;
        keep();

        // Then
        assertThat(early).isFalse();
        await().until(() -> fixture.reported.size() == 1);
        assertThat(fixture.reported.getFirst())
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> assertThat(opened.alert()).isEqualTo("degraded"));

        // When
        fixture.patroni("sync", "{\"leader\":\"pg1\",\"sync_standby\":\"pg2\"}");
        keep();

        // Then
        await().until(() -> fixture.reported.size() == 2);
        assertThat(fixture.reported.getLast()).isInstanceOf(AlertResolved.class);
    }

    /** Patroni briefly has no synchronous standby after each failover or switchover. */
    @Test
    void shouldNotAddUpTheBriefGapsAfterTwoRoleChanges() {
        // Given
        config("{\"synchronous_mode\":true}");
        keep();

        // When
        nanos += PatroniMaintenance.TIMEOUT.toNanos();
        epoch++;
        keep();
        Alert.ofCluster(context, AlertKind.KAFKA_AWAY)
                .raise(Severity.WARNING, "alerts are stored in order");

        // Then
        await().until(() -> !fixture.reported.isEmpty());
        assertThat(((AlertOpened) fixture.reported.getFirst()).alert()).isEqualTo("kafka-away");
    }

    /** In strict mode writes wait, so no acknowledged commit exists only on the primary. */
    @Test
    void shouldDeferToTheNoWritesAlertIfCommitsWaitForAStandby() {
        // Given
        config("{\"synchronous_mode\":true,\"synchronous_mode_strict\":true}");

        // When
        keep();
        nanos += PatroniMaintenance.TIMEOUT.toNanos();
        keep();

        // Then
        assertThat(fixture.store.list("/pgbaton/v1/alerts/").entries()).isEmpty();
        assertThat(fixture.journalStore.topology().orElseThrow().rule().n()).isEqualTo(1);
    }

    private void config(String config) {
        fixture.patroni("members/pg1", DeciderFixture.member("10.0.0.1"));
        fixture.patroni("members/pg2", DeciderFixture.member("10.0.0.2"));
        fixture.patroni("leader", "pg1");
        fixture.patroni("config", config);
    }

    private void keep() {
        try (PatroniFeed feed =
                new PatroniFeed(
                        fixture.store,
                        Objects.requireNonNull(ClusterFiles.patroni("").patroni()),
                        () -> {})) {
            maintenance.runRound(
                    fixture.topology("pg1", epoch),
                    feed.currentState().orElseThrow(),
                    new Evidence(Map.of()),
                    Optional.empty());
        }
    }

    private PatroniMaintenance maintenance() {
        return new PatroniMaintenance(
                context,
                fixture.journalStore,
                new MisroutedPoolAlert(() -> fixture.store, context, () -> nanos),
                new PatroniReadiness(context, new SilentApi(), List::of, () -> nanos),
                () -> nanos);
    }
}

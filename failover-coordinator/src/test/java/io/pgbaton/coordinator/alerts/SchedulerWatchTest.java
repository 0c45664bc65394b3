package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SchedulerWatchTest {

    private static final String BACKUP =
            "  backup: { engine: wal-g, repository: /etc/wal-g/orders.json }\n";

    private final DeciderFixture fixture = new DeciderFixture(BACKUP);
    private long nanos;

    @Test
    void shouldAlertIfNoSchedulerTakesTheBackups() {
        // Given
        SchedulerWatch watch = watch(fixture.context);

        // When
        lookFor(watch, 5);

        // Then
        assertThat(fixture.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> {
                            assertThat(opened.alert()).isEqualTo("no-backup-scheduler");
                            assertThat(opened.runbook())
                                    .isEqualTo("backups.md#no-backup-scheduler");
                        });
    }

    /** During an upgrade, the backup-schedulers restart one after the other. */
    @Test
    void shouldTolerateSchedulersThatRestart() {
        // Given
        SchedulerWatch watch = watch(fixture.context);
        lookFor(watch, 4);
        elect();
        watch.check();

        // When
        fixture.store.delete(BackupKeys.scheduler("orders"));
        lookFor(watch, 4);

        // Then
        assertThat(fixture.reported).isEmpty();
    }

    @Test
    void shouldResolveTheAlertOnceASchedulerIsElected() {
        // Given
        SchedulerWatch watch = watch(fixture.alerting());
        lookFor(watch, 5);
        await().until(() -> !fixture.reported.isEmpty());

        // When
        elect();
        watch.check();

        // Then
        assertResolved();
    }

    /**
     * A change of the cluster file creates a new watch, which must resolve the old watch's alert.
     */
    @Test
    void shouldResolveTheAlertIfBackupsAreRemovedFromTheClusterFile() {
        // Given
        lookFor(watch(fixture.alerting()), 5);
        await().until(() -> !fixture.reported.isEmpty());

        // When
        watch(withoutBackups(fixture.alerting())).check();

        // Then
        assertResolved();
    }

    @Test
    void shouldNotMistakeAnUnresponsiveEtcdForAMissingScheduler() {
        // Given
        SchedulerWatch watch = watch(fixture.context);
        fixture.store.away(true);

        // When
        assertThatThrownBy(watch::check).isInstanceOf(StoreUnavailable.class);
        nanos += Duration.ofMinutes(5).toNanos();
        fixture.store.away(false);
        watch.check();

        // Then
        assertThat(fixture.reported).isEmpty();
    }

    private SchedulerWatch watch(RecoveryContext context) {
        return new SchedulerWatch(fixture.store, context, () -> nanos);
    }

    private static RecoveryContext withoutBackups(RecoveryContext with) {
        return TestContexts.recovery(
                ClusterFiles.orders("pg%d", "10.0.0.%d", ""),
                with.dialer(),
                with.guard(),
                with.timing(),
                with.events(),
                with.clock());
    }

    /** Runs the check immediately, and then once per simulated minute. */
    private void lookFor(SchedulerWatch watch, int minutes) {
        watch.check();
        for (int minute = 0; minute < minutes; minute++) {
            nanos += Duration.ofMinutes(1).toNanos();
            watch.check();
        }
    }

    private void elect() {
        fixture.store.put(
                BackupKeys.scheduler("orders"),
                new Member("scheduler-1", "s1:8084", DeciderFixture.NOW));
    }

    private void assertResolved() {
        await().until(() -> fixture.reported.size() > 1);
        assertThat(fixture.reported.getLast())
                .isEqualTo(
                        new AlertResolved(
                                "orders", "orders", "no-backup-scheduler", DeciderFixture.NOW));
    }
}

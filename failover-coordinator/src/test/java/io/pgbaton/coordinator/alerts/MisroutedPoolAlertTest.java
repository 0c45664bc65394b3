package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests the alert for a pool that is not routed to the primary. Epoch 4 is sealed, and pg1 is the
 * primary.
 */
class MisroutedPoolAlertTest {

    private static final String POOL =
            """
              pools:
                - name: main
                  type: pgbouncer
                  admin: bouncer:6432
                  databases: [orders]
                  fragment: /etc/pgbouncer/pgbaton/databases.ini
                  credentials: { user: pgbaton, passwordFile: /run/secrets/pool }
            """;

    private final DeciderFixture fixture = new DeciderFixture(POOL);
    private long nanos;

    @Test
    void shouldAlertIfNoConfiguratorManagesAPool() {
        // When
        lookFor(watch(fixture.context), 20);

        // Then
        assertThat(opened().text())
                .isEqualTo(
                        "no pool-configurator has configured pool main yet; check that one is running, and see its log");
    }

    @Test
    void shouldAlertIfAPoolStillRoutesToTheOldPrimary() {
        // Given
        applied(3);

        // When
        lookFor(watch(fixture.context), 20);

        // Then
        assertThat(opened().text())
                .isEqualTo(
                        "pool main was last routed to pg2:5432, but the primary is pg1; see the log of pool-configurator c1");
    }

    @Test
    void shouldTolerateAPoolThatIsBrieflyLate() {
        // Given
        MisroutedPoolAlert watch = watch(fixture.context);
        lookFor(watch, 10);

        // When
        applied(4);
        lookFor(watch, 60);

        // Then
        assertThat(fixture.reported).isEmpty();
    }

    @Test
    void shouldNotAddUpTheDelaysAfterTwoRoleChanges() {
        // Given
        MisroutedPoolAlert watch = watch(fixture.context);
        applied(3);
        lookFor(watch, 0);
        applied(4);

        // When
        nanos += Duration.ofSeconds(20).toNanos();
        watch.check(fixture.topology("pg2", 5));

        // Then
        assertThat(fixture.reported).isEmpty();
    }

    @Test
    void shouldResolveTheAlertWhenThePoolFollows() {
        // Given
        MisroutedPoolAlert watch = watch(fixture.alerting());
        lookFor(watch, 20);
        await().until(() -> !fixture.reported.isEmpty());

        // When
        applied(4);
        lookFor(watch, 5);

        // Then
        assertResolved();
    }

    /**
     * A change of the cluster file creates a new watch, which must resolve the old watch's alert.
     */
    @Test
    void shouldResolveTheAlertOfAPoolRemovedFromTheClusterFile() {
        // Given
        lookFor(watch(fixture.alerting()), 20);
        await().until(() -> !fixture.reported.isEmpty());
        await().until(() -> !fixture.store.list(Key.alertsPrefix("orders")).entries().isEmpty());

        // When
        DeciderFixture without = new DeciderFixture("");
        RecoveryContext alerting = fixture.alerting();
        RecoveryContext changed =
                TestContexts.recovery(
                        without.context.spec(),
                        alerting.dialer(),
                        alerting.guard(),
                        alerting.timing(),
                        alerting.events(),
                        alerting.clock());
        watch(changed).check(fixture.topology("pg1"));

        // Then
        assertResolved();
    }

    private MisroutedPoolAlert watch(RecoveryContext context) {
        return new MisroutedPoolAlert(() -> fixture.store, context, () -> nanos);
    }

    private void lookFor(MisroutedPoolAlert watch, int seconds) {
        for (int second = 0; second <= seconds; second++) {
            watch.check(fixture.topology("pg1"));
            nanos += Duration.ofSeconds(1).toNanos();
        }
    }

    private void applied(long epoch) {
        fixture.store.put(
                Key.pool("orders", "main"),
                new AppliedPool(
                        new Epoch(epoch),
                        epoch == 4 ? "pg1:5432" : "pg2:5432",
                        "c1",
                        DeciderFixture.NOW));
    }

    private AlertOpened opened() {
        assertThat(fixture.reported).isNotEmpty().allMatch(AlertOpened.class::isInstance);
        return (AlertOpened) fixture.reported.getFirst();
    }

    private void assertResolved() {
        await().until(() -> fixture.reported.size() > 1);
        assertThat(fixture.reported.getLast())
                .isEqualTo(
                        new AlertResolved(
                                "orders",
                                "main",
                                AlertKind.POOL_NOT_FOLLOWING.label(),
                                DeciderFixture.NOW));
    }
}

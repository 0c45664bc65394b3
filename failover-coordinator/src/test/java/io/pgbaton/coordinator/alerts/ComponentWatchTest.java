package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.ManualPoolOverride;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.events.PoolObserved;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link ComponentWatch} with a pool that routes to the primary of epoch 4, and whose two
 * databases are paused.
 */
class ComponentWatchTest {

    private static final List<String> DATABASES = List.of("orders", "billing");

    private final DeciderFixture fixture =
            new DeciderFixture(
                    """
                      pools:
                        - name: main
                          type: pgbouncer
                          admin: bouncer:6432
                          databases: [orders, billing]
                          fragment: /etc/pgbouncer/pgbaton/databases.ini
                          credentials: { user: pgbaton, passwordFile: /run/secrets/pool }
                    """);
    private final DeciderContext decider =
            fixture.decider(new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty));
    private final ComponentWatch watch =
            new ComponentWatch(decider, fixture.context.spec(), () -> 0);

    @Test
    void shouldNotReportThePauseOfAFailoverThatHasJustEnded() {
        // Given
        awaitRecords();

        // Then
        assertThat(paused(5, false)).isEmpty();
    }

    @Test
    void shouldReportOnlyTheOperatorsPauseWhileThePrimaryIsSuspected() {
        // Given
        fixture.store.put(
                Key.byHand("orders", "main"),
                new ManualPoolOverride(
                        new TreeSet<>(List.of("billing")), "c1", DeciderFixture.NOW));
        awaitRecords();

        // Then
        assertThat(paused(4, true)).isEqualTo(Map.of("main", List.of("billing")));
    }

    private void awaitRecords() {
        fixture.store.put(
                Key.pool("orders", "main"),
                new AppliedPool(new Epoch(4), "pg1:5432", "c1", DeciderFixture.NOW));
        await().until(() -> paused(4, false).equals(Map.of("main", DATABASES)));
    }

    private Map<String, List<String>> paused(long epoch, boolean suspected) {
        decider.pools()
                .add(
                        new PoolObserved(
                                "orders",
                                "a",
                                "main",
                                DeciderFixture.NOW,
                                true,
                                DATABASES,
                                Map.of(),
                                List.of(),
                                null,
                                null,
                                null,
                                null,
                                null,
                                null,
                                null));
        return watch.snapshot(fixture.topology("pg1", epoch), suspected).poolsPaused();
    }
}

package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link ObsoleteAlerts} with a cluster file that has pg1 to pg3 and no backup section. pg1
 * is the primary.
 */
class ObsoleteAlertsTest {

    private static final String PREFIX = Key.alertsPrefix("orders");

    private final DeciderFixture fixture = new DeciderFixture("");

    @Test
    void shouldResolveOnlyWhatNoCheckWillResolve() {
        // Given
        RecoveryContext before = fixture.alerting();
        List.of("pg1", "pg2", "removed")
                .forEach(node -> {
                    Alert.ofNode(before, node, AlertKind.RESTART_NEEDED)
                            .raise(Severity.WARNING, "text");
                    Alert.ofNode(before, node, AlertKind.STRAY_PRIMARY)
                            .raise(Severity.CRITICAL, "text");
                });
        Alert.ofCluster(before, AlertKind.BACKUP_FAILED).raise(Severity.CRITICAL, "text");
        Alert.ofCluster(before, AlertKind.DEGRADED).raise(Severity.WARNING, "text");
        await().until(() -> firing().size() == 8);

        // When
        new ObsoleteAlerts(fixture.store, fixture.alerting()).clear(fixture.topology("pg1"));

        // Then
        await().untilAsserted(() ->
                assertThat(firing())
                        .containsExactlyInAnyOrder(
                                "degraded/orders", "restart-needed/pg2", "stray-primary/pg2"));
    }

    private List<String> firing() {
        return fixture.store.list(PREFIX).entries().stream()
                .map(Store.RawEntry::path)
                .map(path -> path.substring(PREFIX.length()))
                .toList();
    }
}

package io.pgbaton.cluster.domain.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertKindTest {

    /** An alert as a released version stores it. */
    private final FiringAlert stored =
            new FiringAlert(
                    "orders", "no-writes", "critical", "", "refusals.md#no-writes", Instant.EPOCH);

    @Test
    void shouldRecognizeAStoredAlertByItsName() {
        // When, Then
        assertThat(AlertKind.anyMatches(List.of(AlertKind.DEGRADED, AlertKind.NO_WRITES), stored))
                .isTrue();
        assertThat(AlertKind.anyMatches(List.of(AlertKind.DEGRADED), stored)).isFalse();
    }

    @Test
    void shouldKeepThePageNamesByWhichReleasedVersionsRecognizeAlerts() {
        // When, Then
        assertThat(AlertKind.NO_WRITES.runbook()).isEqualTo(stored.runbook());
        assertThat(AlertKind.WAL_MISSING.runbook()).isEqualTo("backups.md#wal-missing");
        assertThat(AlertKind.Page.ALERTS.describes(stored)).isTrue();
        assertThat(AlertKind.Page.BACKUPS.describes(stored)).isFalse();
    }
}

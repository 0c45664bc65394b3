package io.pgbaton.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.BatonClusterStatus;
import io.pgbaton.operator.resource.Resources;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StatusReportTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Finding APPLIED = Finding.yes("Applied", "applied");
    private static final Finding NO_ETCD =
            Finding.unknown("EtcdUnavailable", "etcd is unavailable");

    private final BatonCluster resource = Resources.orders("");

    @Test
    void shouldReportNothingAsGoodWhileEtcdIsUnavailable() {
        // When
        BatonClusterStatus status = status(APPLIED, NOW);

        // Then
        assertThat(status.failover()).isEqualTo("unknown");
        assertThat(status.summary()).isEqualTo("EtcdUnavailable");
        assertThat(status.conditions())
                .filteredOn(condition -> condition.status().equals("True"))
                .extracting(BatonClusterStatus.Condition::type)
                .containsExactly("Accepted");
    }

    @Test
    void shouldNotChangeWhileNothingChanges() {
        resource.setStatus(status(APPLIED, NOW));
        assertThat(status(APPLIED, NOW.plusSeconds(60))).isEqualTo(resource.getStatus());
    }

    @Test
    void shouldPublishOneWarningWhenAnEditIsRefused() {
        // Given
        resource.setStatus(status(APPLIED, NOW));

        // When
        BatonClusterStatus refused =
                status(Finding.no("InvalidSpec", "too large"), NOW.plusSeconds(60));

        // Then
        assertThat(refused.summary()).isEqualTo("InvalidSpec");
        assertThat(new StatusEvents().between(resource.getStatus(), refused))
                .containsExactly(
                        new StatusEvents.Notice(
                                true, "InvalidSpec", "Accepted is False: too large"));
    }

    private BatonClusterStatus status(Finding accepted, Instant now) {
        return new StatusReport(
                        Observation.unknown(accepted, PodGroup.NONE, PodGroup.NONE, NO_ETCD))
                .forResource(resource, now);
    }
}

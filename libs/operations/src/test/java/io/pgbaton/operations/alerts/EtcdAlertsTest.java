package io.pgbaton.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.StoreMember;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class EtcdAlertsTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final StoreMember WELL = member("etcd1:2379", 10, false, false);

    @Test
    void shouldReportNothingForHealthyMembers() {
        assertThat(EtcdAlerts.of(List.of(WELL, member("etcd2:2379", 99, false, false)), NOW))
                .isEmpty();
    }

    @Test
    void shouldNameTheFullMemberAndTheRemedy() {
        // When
        FiringAlert alert =
                EtcdAlerts.of(List.of(WELL, member("etcd2:2379", 100, true, false)), NOW)
                        .orElseThrow();

        // Then
        assertThat(alert.alert()).isEqualTo("etcd-full");
        assertThat(alert.since()).isEqualTo(NOW);
        assertThat(alert.text()).contains("etcd2:2379", "compact", "defrag", "alarm disarm");
    }

    /** Corruption is worse than a full quota, because etcd then refuses reads too. */
    @Test
    void shouldReportCorruptDataFirst() {
        // Given
        List<StoreMember> members =
                List.of(
                        member("etcd1:2379", 100, true, false),
                        member("etcd2:2379", 10, false, true));

        // When, Then
        assertThat(EtcdAlerts.of(members, NOW)).map(FiringAlert::alert).contains("etcd-corrupt");
    }

    @Test
    void shouldDetectAMemberThatIsFillingUp() {
        assertThat(member("etcd1:2379", 80, false, false).nearQuota()).isTrue();
        assertThat(member("etcd1:2379", 79, false, false).nearQuota()).isFalse();
        assertThat(new StoreMember("etcd1:2379", 80, 0, false, false, false).nearQuota()).isFalse();
    }

    private static StoreMember member(String name, long size, boolean full, boolean corrupt) {
        return new StoreMember(name, size, 100, false, full, corrupt);
    }
}

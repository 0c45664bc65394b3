package io.pgbaton.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.BackupRun;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupStatusTest {

    private static final Instant NOW = Instant.parse("2026-01-01T02:00:00.5Z");
    private static final BackupRun RUNNING =
            BackupRun.request("1", BackupRun.SCHEDULE, NOW).withNextAttempt(NOW);
    private static final BackupRun DONE = RUNNING.done(NOW, "done", null);

    @Test
    void shouldBeTrueOnlyWithABackupAndAScheduler() {
        assertThat(BackupStatus.of(DONE, RUNNING, true, List.of()).condition().status())
                .isEqualTo("True");
        assertThat(BackupStatus.of(DONE, DONE, false, List.of()).condition().status())
                .isEqualTo("Unknown");
        assertThat(BackupStatus.of(null, RUNNING, true, List.of()).condition().reason())
                .isEqualTo("NoBackupYet");
    }

    @Test
    void shouldShowFailuresTogetherWithTheLastSuccess() {
        // Given
        List<FiringAlert> alerts =
                List.of(
                        new FiringAlert(
                                "c",
                                "archive-behind",
                                "critical",
                                "the key is rejected",
                                "backups.md#archive-behind",
                                NOW),
                        new FiringAlert(
                                "c",
                                "not-ready",
                                "warning",
                                "unrelated",
                                "refusals.md#not-ready",
                                NOW));

        // When
        BackupStatus status =
                BackupStatus.of(DONE, RUNNING.awaitingRetry(NOW, "timeout"), true, alerts);

        // Then
        assertThat(status.last()).isEqualTo("2026-01-01T02:00:00Z");
        assertThat(status.condition().status()).isEqualTo("False");
        assertThat(status.condition().message())
                .contains("the key is rejected", "timeout")
                .doesNotContain("unrelated");
    }
}

package io.pgbaton.lab.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ArchiveRepositoryTest {

    @Test
    void shouldScheduleNoBackupWhileTheTestsAreRunning() {
        // Given
        Schedule schedule = new Schedule(ArchiveRepository.SCHEDULE, ZoneOffset.UTC);
        Instant now = Instant.now();

        // When
        Instant due = schedule.nextDueAfter(now);

        // Then
        assertThat(Duration.between(now, due)).isBetween(Duration.ofHours(8), Duration.ofHours(12));
    }
}

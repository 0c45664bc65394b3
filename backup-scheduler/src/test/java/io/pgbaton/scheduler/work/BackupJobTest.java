package io.pgbaton.scheduler.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.backup.ArchivingPrimary;
import io.pgbaton.backup.BackupException;
import io.pgbaton.cluster.domain.request.BackupRun;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupJobTest {

    private final ArchivingCluster cluster = new ArchivingCluster();
    private final List<String> progress = new ArrayList<>();

    /** WAL-G would copy such a primary, but the backup could not be restored. */
    @Test
    void shouldNotBackUpAPrimaryThatDoesNotArchive() {
        // Given
        cluster.has(ArchivingPrimary.off(false));
        BackupJob job = new BackupJob(cluster.context);
        BackupRun run =
                BackupRun.request("1", "ada", ArchivingCluster.NOON)
                        .withNextAttempt(ArchivingCluster.NOON);

        // When / Then
        assertThatThrownBy(() -> job.run(cluster.spec, cluster.topology, run, progress::add))
                .isInstanceOf(BackupException.class)
                .hasMessage("archive_mode is not enabled on pg1; set it, then: pgbaton restart");
        assertThat(progress).isEmpty();
        assertThat(cluster.reported).isEmpty();
    }
}

package io.pgbaton.scheduler.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.MemoryRepository;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.StandbyServer;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.domain.request.BackupRun;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RepositoryBackupTest {

    private static final StandbyServer PG2 = new StandbyServer("pg2", "pg2", 5432, "/data", "/run");

    private final ArchivingCluster cluster =
            new ArchivingCluster(
                    "{ engine: pgbackrest, repository: /etc/pgbackrest.conf, from: standby, keep: 1 }");
    private final MemoryRepository repository = new MemoryRepository();
    private final List<String> progress = new ArrayList<>();

    @Test
    void shouldBuildOnTheNewestBackup() {
        // Given
        repository.add("full", true, null);

        // When
        String reported = backup(true, PG2).backUpInto(repository);

        // Then
        assertThat(reported).isEqualTo("b1 of pg2");
        assertThat(progress).containsExactly("copying the standby pg2");
        assertThat(repository.list()).extracting(TakenBackup::base).containsExactly(null, "full");
    }

    @Test
    void shouldTakeAFullBackupIfTheNewestIsDamaged() {
        // Given
        repository.add("full", true, null);
        repository.add("damaged", false, "full");

        // When
        String reported = backup(true, PG2).backUpInto(repository);

        // Then
        assertThat(reported)
                .isEqualTo(
                        "b2 of pg1 (taken from the primary, because the last backup has damaged pages;"
                                + " a full backup, because there is no usable base for an incremental one)");
        assertThat(repository.list()).extracting(TakenBackup::label).containsExactly("b2");
    }

    @Test
    void shouldExplainWhyTheBackupWasTakenFromThePrimary() {
        // Given
        repository.loseStandbys();

        // When
        String away = backup(false, PG2).backUpInto(repository);
        String none = backup(false, null).backUpInto(repository);

        // Then
        assertThat(away)
                .isEqualTo(
                        "b0 of pg1 (taken from the primary, because pg2 cannot be backed up: no route)");
        assertThat(none)
                .isEqualTo("b1 of pg1 (taken from the primary, because no standby is suitable)");
    }

    private RepositoryBackup backup(boolean incremental, @Nullable StandbyServer standby) {
        return new RepositoryBackup(
                cluster.context,
                cluster.spec,
                cluster.topology,
                PrimaryServer.query(
                        cluster.context.dialer(), cluster.spec, "pg1", BackupContext.TIMEOUT),
                standby,
                BackupRun.request("1", "ada", ArchivingCluster.NOON, incremental)
                        .withNextAttempt(ArchivingCluster.NOON),
                progress::add);
    }
}

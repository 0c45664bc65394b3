package io.pgbaton.backup.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.MemoryArchive;
import io.pgbaton.backup.UnreachableTarget;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RestorePlanTest {

    private static final Instant NEXT_DAY = Instant.parse("2026-12-21T12:00:00Z");

    private final SimulatedCluster cluster = new SimulatedCluster();

    @Test
    void shouldNotSkipATimelineThatIsNewerThanTheClusters() {
        // Given
        cluster.failOver(0);
        RunningCluster outdated = new RunningCluster(1, SimulatedCluster.SYSTEM);

        // When, Then
        assertThatThrownBy(
                        () -> RestorePlan.of(cluster.repository(), RecoveryTarget.LATEST, outdated))
                .isInstanceOf(UnreachableTarget.class)
                .hasMessageContaining(
                        "the repository has timeline 2, but the cluster is on timeline 1");
        assertThat(
                        RestorePlan.of(
                                        cluster.repository(),
                                        RecoveryTarget.LATEST.onTimeline(1),
                                        outdated)
                                .timeline())
                .isEqualTo(1);
    }

    @Test
    void shouldNotSkipATimelineThatWasNeverArchived() {
        assertThatThrownBy(() ->
                        RestorePlan.of(
                                cluster.repository(),
                                RecoveryTarget.LATEST,
                                new RunningCluster(2, null)))
                .isInstanceOf(UnreachableTarget.class)
                .hasMessageContaining("timeline 2 is not in the repository")
                .hasMessageContaining("--timeline 1");
    }

    @Test
    void shouldRefuseATimelineThatTheRepositoryLacks() {
        assertThatThrownBy(() ->
                        RestorePlan.of(
                                cluster.repository(),
                                RecoveryTarget.LATEST.onTimeline(4),
                                RunningCluster.NONE))
                .hasMessage("the repository has no timeline 4; its newest is 1");
    }

    @Test
    void shouldNotFollowATestClusterThatArchivedIntoTheRepository() {
        // Given: production has continued on timeline 1
        cluster.failOver(0);
        RepositoryContents repository = cluster.repository();
        repository.archive().add(new ArchivedFile(MemoryArchive.segment(1, 9), "", NEXT_DAY));

        // When, Then
        assertThatThrownBy(() ->
                        RestorePlan.of(repository, RecoveryTarget.LATEST, RunningCluster.NONE))
                .isInstanceOf(UnreachableTarget.class)
                .hasMessageContaining("two clusters may have used this repository");
    }

    @Test
    void shouldFindATimeInACopyOfTheRepository() {
        // Given
        cluster.restore(cluster.seen().lastEntry().getValue());
        cluster.backUp();
        cluster.commit();
        RepositoryContents original = cluster.repository();
        ArchiveListing copied = new ArchiveListing();
        copied.add(new ArchivedFile(ArchivedFile.historyName(2), "", NEXT_DAY));

        // When
        RestorePlan plan =
                RestorePlan.of(
                        new RepositoryContents(
                                original.system(), original.backups(), copied, original.reader()),
                        RecoveryTarget.at(cluster.seen().lastKey()),
                        RunningCluster.NONE);

        // Then
        assertThat(plan.timeline()).isEqualTo(2);
    }

    @Test
    void shouldKeepTheAnnouncedBackupAndFallBackOnlyToOlderOnes() {
        // Given
        cluster.backUp();
        cluster.backUp();

        // When
        RestorePlan plan =
                RestorePlan.of(cluster.repository(), RecoveryTarget.LATEST, RunningCluster.NONE);

        // Then
        assertThat(plan.preferring("b1").backup().label()).isEqualTo("b1");
        assertThat(plan.preferring("expired").backup().label()).isEqualTo("b2");
        assertThat(plan.preferring("b1").withEarlierBackup().orElseThrow().backup().label())
                .isEqualTo("b0");
        assertThat(plan.preferring("b0").withEarlierBackup()).isEmpty();
    }

    @Test
    void shouldNameADamagedHistoryFile() {
        // Given
        cluster.failOver(0);
        RepositoryContents good = cluster.repository();
        RepositoryContents damaged =
                new RepositoryContents(
                        good.system(), good.backups(), good.archive(), _ -> "garbage");

        // When, Then
        assertThatThrownBy(
                        () -> RestorePlan.of(damaged, RecoveryTarget.LATEST, RunningCluster.NONE))
                .hasMessageContaining("the history file of timeline 2 is damaged");
    }
}

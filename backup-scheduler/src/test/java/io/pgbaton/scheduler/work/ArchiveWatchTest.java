package io.pgbaton.scheduler.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.backup.ArchivingPrimary;
import io.pgbaton.backup.MemoryRepository;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ArchiveWatchTest {

    private final ArchivingCluster cluster = new ArchivingCluster();
    private final MemoryRepository repository = new MemoryRepository();
    private long nanos;
    private final ArchiveWatch watch =
            new ArchiveWatch(cluster.context, Optional::empty, () -> nanos, backup -> repository);

    @Test
    void shouldAlertIfThePrimaryDoesNotArchiveAtAll() {
        // Given
        cluster.has(ArchivingPrimary.off(false));

        // When
        lookFor(Duration.ofMinutes(3));

        // Then
        assertOpened("archive_mode is not enabled on pg1; set it, then: pgbaton restart");
    }

    @Test
    void shouldAlertIfAWalFileCannotBeArchived() {
        // Given
        cluster.has(ArchivingPrimary.refusing("000000020000000000000003"));

        // When
        lookFor(Duration.ofMinutes(3));

        // Then
        assertOpened(
                "pg1 cannot archive 000000020000000000000003, and retains its WAL until archiving succeeds;"
                        + " see its server log for the cause, and check whether the repository is full");
    }

    @Test
    void shouldReportWhatIsWrongWithTheRepository() {
        // Given
        cluster.has(ArchivingPrimary.refusing("000000020000000000000003"));
        repository.refuse("s3.example refuses the key");

        // When
        lookFor(Duration.ofMinutes(3));

        // Then
        assertOpened(
                "pg1 cannot archive 000000020000000000000003, and retains its WAL until archiving succeeds;"
                        + " s3.example refuses the key");
    }

    /**
     * The test raises another alert at the end. Since that is the only alert published, none was
     * raised before it.
     */
    @Test
    void shouldTolerateABriefFailure() {
        // Given
        cluster.has(ArchivingPrimary.off(true));
        lookFor(Duration.ofSeconds(90));
        cluster.has(ArchivingPrimary.good());
        watch.check(cluster.view());

        // When
        cluster.has(ArchivingPrimary.off(true));
        lookFor(Duration.ofSeconds(90));
        cluster.context.alert(AlertKind.BACKUP_FAILED, "the last word");

        // Then
        assertOpened("the last word");
    }

    @Test
    void shouldResolveTheAlertOnceThePrimaryArchives() {
        // Given
        cluster.has(ArchivingPrimary.with(""));
        lookFor(Duration.ofMinutes(3));
        await().until(() -> !cluster.reported.isEmpty());

        // When
        cluster.has(ArchivingPrimary.good());
        watch.check(cluster.view());

        // Then
        await().until(() -> cluster.reported.size() > 1);
        assertThat(cluster.reported.getLast())
                .isEqualTo(
                        new AlertResolved(
                                "orders",
                                "orders",
                                AlertKind.ARCHIVE_BEHIND.label(),
                                ArchivingCluster.NOON));
    }

    /** WAL-G would overwrite the old version's WAL with the new version's. */
    @Test
    void shouldNotLetAnotherMajorVersionArchiveToTheSamePlace() {
        // When
        lookFor(Duration.ofMinutes(3), cluster.upgrade(false));

        // Then
        assertOpened(
                "archive_command on pg2-18 is the same as on pg1; change it to archive to a separate location:"
                        + " --config /etc/wal-g/orders-18.json");
    }

    @Test
    void shouldResolveTheAlertWhenTheOtherSiteHasTakenOver() {
        // Given
        cluster.has(ArchivingPrimary.off(false));
        lookFor(Duration.ofMinutes(3));
        await().until(() -> !cluster.reported.isEmpty());

        // When
        watch.check(cluster.atStandbySite());

        // Then
        await().until(() -> cluster.reported.getLast() instanceof AlertResolved);
    }

    private void lookFor(Duration time) {
        lookFor(time, null);
    }

    /** Runs the archiving check at the start and at the end of the given period. */
    private void lookFor(Duration time, @Nullable MajorUpgrade upgrade) {
        watch.check(cluster.view(upgrade));
        nanos += time.toNanos();
        watch.check(cluster.view(upgrade));
    }

    private void assertOpened(String text) {
        await().until(() -> !cluster.reported.isEmpty());
        assertThat(cluster.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        AlertOpened.class, opened -> assertThat(opened.text()).isEqualTo(text));
    }
}

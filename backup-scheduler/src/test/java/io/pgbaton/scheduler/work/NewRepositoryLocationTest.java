package io.pgbaton.scheduler.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.MemoryRepository;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.store.Versioned;
import java.time.InstantSource;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class NewRepositoryLocationTest {

    private final ArchivingCluster cluster = new ArchivingCluster();
    private final Backup backup = Objects.requireNonNull(cluster.spec.backup());
    private final MemoryRepository repository = new MemoryRepository();
    private final NewRepositoryLocation newLocation = detector(false, false);

    @Test
    void shouldReportANewLocationAsEmptyUntilABackupStarts() {
        // Given
        assertThat(newLocation.needsFirstBackup(backup, order(true))).isTrue();
        assertThat(newLocation.needsFirstBackup(backup, order(true))).isTrue();

        // When
        newLocation.markBackupStarted();

        // Then
        assertThat(newLocation.needsFirstBackup(backup, order(true))).isFalse();
    }

    @Test
    void shouldIgnoreALocationThatHasABackup() {
        // Given
        repository.add("b0", true, null);

        // Then
        assertThat(newLocation.needsFirstBackup(backup, order(true))).isFalse();
    }

    /** Without a major upgrade, a cluster's first backup is taken at its scheduled time. */
    @Test
    void shouldIgnoreAClusterThatWasNotMoved() {
        assertThat(newLocation.needsFirstBackup(backup, null)).isFalse();
        assertThat(newLocation.needsFirstBackup(backup, order(false))).isFalse();
    }

    @Test
    void shouldNotTreatAnUnreadableLocationAsEmpty() {
        // Given
        repository.refuse("the share is gone");

        // Then
        assertThat(newLocation.needsFirstBackup(backup, order(true))).isFalse();
    }

    @Test
    void shouldRequestAnImmediateFirstBackupUnlessBothTheRepositoryAndEtcdHaveOne() {
        // Given
        assertThat(detector(true, true).needsFirstBackup(backup, null)).isTrue();

        // When
        repository.add("b0", true, null);

        // Then
        assertThat(detector(true, false).needsFirstBackup(backup, null)).isTrue();
        assertThat(detector(true, true).needsFirstBackup(backup, null)).isFalse();
    }

    private NewRepositoryLocation detector(boolean immediate, boolean backedUp) {
        return new NewRepositoryLocation(
                _ -> repository,
                InstantSource.fixed(ArchivingCluster.NOON),
                immediate,
                () -> backedUp);
    }

    private Versioned<MajorUpgrade> order(boolean moved) {
        return new Versioned<>(cluster.upgrade(moved), 1, 1);
    }
}

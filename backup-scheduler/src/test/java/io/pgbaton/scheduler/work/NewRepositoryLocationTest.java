package io.pgbaton.scheduler.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.spec.Backup;
import io.pgbaton.cluster.store.Versioned;
import java.time.InstantSource;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class NewRepositoryLocationTest {

    private final ArchivingCluster cluster = new ArchivingCluster();
    private final Backup backup = Objects.requireNonNull(cluster.spec.backup());
    private final MemoryRepository repository = new MemoryRepository();
    private final NewRepositoryLocation places =
            new NewRepositoryLocation(
                    any -> repository, InstantSource.fixed(ArchivingCluster.NOON));

    @Test
    void shouldReportANewLocationAsEmptyUntilABackupStarts() {
        // Given
        assertThat(places.needsFirstBackup(backup, order(true))).isTrue();
        assertThat(places.needsFirstBackup(backup, order(true))).isTrue();

        // When
        places.markBackupStarted();

        // Then
        assertThat(places.needsFirstBackup(backup, order(true))).isFalse();
    }

    @Test
    void shouldIgnoreALocationThatHasABackup() {
        // Given
        repository.add("b0", true, null);

        // Then
        assertThat(places.needsFirstBackup(backup, order(true))).isFalse();
    }

    /** Without a major upgrade, a cluster's first backup is taken at its scheduled time. */
    @Test
    void shouldIgnoreAClusterThatWasNotMoved() {
        assertThat(places.needsFirstBackup(backup, null)).isFalse();
        assertThat(places.needsFirstBackup(backup, order(false))).isFalse();
    }

    @Test
    void shouldNotTreatAnUnreadableLocationAsEmpty() {
        // Given
        repository.refuse("the share is gone");

        // Then
        assertThat(places.needsFirstBackup(backup, order(true))).isFalse();
    }

    private Versioned<MajorUpgrade> order(boolean moved) {
        return new Versioned<>(cluster.upgrade(moved), 1, 1);
    }
}

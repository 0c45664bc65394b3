package io.pgbaton.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Lsn;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UsableBackupsTest {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    @Test
    void shouldOfferTheNewestBackupBeforeTheTargetFirst() {
        // Given
        var backups = List.of(backup("a", 0), backup("b", 1), backup("c", 2));

        // Then
        assertThat(UsableBackups.before(backups, null))
                .extracting(TakenBackup::label)
                .containsExactly("c", "b", "a");
        assertThat(UsableBackups.before(backups, NOON.plusSeconds(5400)))
                .extracting(TakenBackup::label)
                .containsExactly("b", "a");
    }

    /**
     * The backup may have ended late in that second, and cannot be recovered to a time before its
     * end.
     */
    @Test
    void shouldNotOfferOneThatEndedInTheSameSecond() {
        // Given
        var backups = List.of(backup("a", 0), backup("b", 1));

        // When
        var usable = UsableBackups.before(backups, NOON.plusSeconds(3600).plusMillis(948));

        // Then
        assertThat(usable).extracting(TakenBackup::label).containsExactly("a");
    }

    @Test
    void shouldExplainHowToTakeABackup() {
        assertThatThrownBy(() -> UsableBackups.before(List.of(), null))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("pgbaton backup now");
    }

    @Test
    void shouldReportTheEarliestPossibleRecoveryTarget() {
        assertThatThrownBy(
                        () -> UsableBackups.before(List.of(backup("a", 0)), NOON.minusSeconds(1)))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("the oldest backup ended at 2026-12-20T12:00:00Z");
    }

    /** An older intact backup reaches any later target by replaying WAL. */
    @Test
    void shouldPreferAnOlderBackupToOneWithDamagedPages() {
        // Given
        var backups = List.of(backup("a", 0), backup("b", 1), backup("c", 2, false));

        // Then
        assertThat(UsableBackups.before(backups, null))
                .extracting(TakenBackup::label)
                .containsExactly("b", "a", "c");
    }

    @Test
    void shouldOmitBackupsWithAMissingBaseAndOfferThoseWithADamagedBaseLast() {
        // Given
        var backups =
                List.of(
                        backup("a", 0),
                        backup("b", 1, false),
                        backup("b+1", 2, true, "b"),
                        backup("b+2", 3, true, "b+1"),
                        backup("gone+1", 4, true, "gone"),
                        backup("gone+2", 5, true, "gone+1"));

        // Then
        assertThat(UsableBackups.before(backups, null))
                .extracting(TakenBackup::label)
                .containsExactly("a", "b+2", "b+1", "b");
        assertThatThrownBy(() -> UsableBackups.before(List.of(backups.getLast()), null))
                .isInstanceOf(BackupException.class)
                .hasMessage(
                        "the repository no longer has a full backup of this cluster; take one: pgbaton backup now");
    }

    private static TakenBackup backup(String label, int hours) {
        return backup(label, hours, true);
    }

    private static TakenBackup backup(String label, int hours, boolean sound) {
        return backup(label, hours, sound, null);
    }

    private static TakenBackup backup(
            String label, int hours, boolean sound, @Nullable String base) {
        Instant ended = NOON.plusSeconds(3600L * hours);
        return new TakenBackup(
                label,
                ended.minusSeconds(60),
                ended,
                1,
                Lsn.ZERO,
                1,
                1,
                sound,
                base == null,
                Lsn.ZERO,
                base);
    }
}

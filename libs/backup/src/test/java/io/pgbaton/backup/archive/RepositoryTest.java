package io.pgbaton.backup.archive;

import static io.pgbaton.backup.MemoryArchive.segment;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.MemoryArchive;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RepositoryTest {

    private static final long MEGABYTE = 1 << 20;

    /** A history in which the cluster switched from timeline 1 to 2 within segment 5. */
    private static final TimelineHistory LINE =
            new TimelineHistory(2, List.of(new TimelineHistory.Switch(1, Lsn.parse("0/500128"))));

    private static final List<String> COMPLETE =
            List.of(
                    segment(1, 2),
                    segment(1, 3),
                    segment(1, 4),
                    segment(2, 5),
                    segment(2, 6),
                    segment(2, 7),
                    segment(2, 8));

    @Test
    void shouldRetainTheGivenNumberOfRestorableBackups() {
        // Given: one backup is damaged, one is a delta, and one ends after the timeline switch
        List<TakenBackup> backups =
                List.of(
                        backup("old", 1, 2, true, true),
                        backup("first", 1, 3, true, true),
                        backup("past", 1, 6, true, true),
                        backup("damaged", 2, 6, false, true),
                        backup("delta", 2, 7, true, false),
                        backup("last", 2, 8, true, true));
        Repository repository = repository(backups, COMPLETE);

        // When / Then
        assertThat(repository.oldestKept(2)).map(TakenBackup::label).contains("first");
        assertThat(repository.oldestKept(3)).isEmpty();
        assertThat(repository.oldestKept(4)).isEmpty();
        assertThat(repository.unusable())
                .extracting(TakenBackup::label)
                .containsExactly("past", "damaged");
    }

    @Test
    void shouldCountFullBackupsOnlyAndKeepWhatOthersNeed() {
        // Given
        List<TakenBackup> backups =
                List.of(
                        backup("first", 1, 2, true, true),
                        backup("second", 1, 3, true, true),
                        incremental("second+1", 1, 4, "second"),
                        incremental("second+2", 2, 6, "second+1"),
                        incremental("second+3", 2, 7, "second+2"));

        // When
        Repository repository = repository(backups, COMPLETE);

        // Then
        assertThat(repository.usable()).hasSize(5);
        assertThat(repository.hasBase()).isTrue();
        assertThat(repository.oldestKept(3)).isEmpty();
        assertThat(repository.oldestKept(2)).isEmpty();
        assertThat(repository.oldestKept(1)).map(TakenBackup::label).contains("second");
    }

    @Test
    void shouldNotCountABackupWhoseBaseIsDamagedOrMissingOrPastTheFork() {
        // Given
        TakenBackup sound = backup("sound", 1, 2, true, true);
        List<TakenBackup> backups =
                List.of(
                        sound,
                        backup("past", 1, 6, true, true),
                        incremental("past+1", 2, 7, "past"),
                        incremental("gone+1", 2, 7, "gone"),
                        backup("damaged", 2, 7, false, true),
                        incremental("damaged+1", 2, 8, "damaged"));

        // When
        Repository repository = repository(backups, COMPLETE);

        // Then
        assertThat(repository.usable()).containsExactly(sound);
        assertThat(repository.hasBase()).isFalse();
        assertThat(repository(List.of(), COMPLETE).hasBase()).isFalse();
    }

    /** An incremental backup needs only the files of its base, not the base's WAL. */
    @Test
    void shouldNotRequireTheWalOfAnIncrementalBackupsBase() {
        // Given
        List<String> segments = COMPLETE.stream().filter(s -> !s.equals(segment(1, 3))).toList();
        TakenBackup later = incremental("first+1", 2, 7, "first");

        // When
        Repository repository =
                repository(List.of(backup("first", 1, 3, true, true), later), segments);

        // Then
        assertThat(repository.usable()).containsExactly(later);
    }

    @Test
    void shouldNotCountABackupWithoutTheWalThatItNeeds() {
        // Given
        List<String> segments = COMPLETE.stream().filter(s -> !s.equals(segment(2, 7))).toList();
        List<TakenBackup> backups =
                List.of(backup("first", 1, 3, true, true), backup("last", 2, 7, true, true));

        // When
        Repository repository = repository(backups, segments);

        // Then
        assertThat(repository.usable()).extracting(TakenBackup::label).containsExactly("first");
        assertThat(repository.firstMissingSegment()).contains(segment(2, 7));
    }

    @Test
    void shouldDetectThatNoBackupCanBeRestored() {
        // Given
        List<String> segments = COMPLETE.stream().filter(s -> !s.equals(segment(2, 7))).toList();

        // When
        Repository repository = repository(List.of(backup("only", 2, 7, true, true)), segments);

        // Then
        assertThat(repository.nothingRestorable()).isTrue();
        assertThat(repository.firstMissingSegment()).isEmpty();
        assertThat(repository(List.of(), segments).nothingRestorable()).isFalse();
    }

    @Test
    void shouldDetectWalThatTheArchiverDropped() {
        // Given: the primary reports segment 9 as archived, but the repository ends at 8
        List<TakenBackup> backups = List.of(backup("first", 1, 3, true, true));
        ArchivedWal wal = archived(COMPLETE);

        // When / Then
        assertThat(new Repository(backups, wal, segment(2, 8)).firstMissingSegment()).isEmpty();
        assertThat(new Repository(backups, wal, segment(2, 9)).firstMissingSegment())
                .contains(segment(2, 9));
    }

    /**
     * The failed primary's last segment differs from the new primary's segment with the same
     * number.
     */
    @Test
    void shouldRequireTheForksSegmentFromTheNewTimeline() {
        // Given
        List<String> segments =
                COMPLETE.stream()
                        .map(segment -> segment.equals(segment(2, 5)) ? segment(1, 5) : segment)
                        .toList();

        // When
        Repository repository = repository(List.of(backup("first", 1, 3, true, true)), segments);

        // Then
        assertThat(repository.firstMissingSegment()).contains(segment(2, 5));
    }

    @Test
    void shouldIgnoreWalGapsBeforeTheNewestBackup() {
        // Given
        List<String> segments = COMPLETE.stream().filter(s -> !s.equals(segment(1, 4))).toList();
        List<TakenBackup> backups =
                List.of(backup("first", 1, 3, true, true), backup("last", 2, 7, true, true));

        // When / Then
        assertThat(repository(backups, segments).firstMissingSegment()).isEmpty();
    }

    private static Repository repository(List<TakenBackup> backups, List<String> segments) {
        return new Repository(backups, archived(segments), segments.getLast());
    }

    /** Returns a backup that starts and ends within one WAL segment. */
    private static TakenBackup backup(
            String label, int timeline, int segment, boolean sound, boolean full) {
        return backup(label, timeline, segment, sound, full, null);
    }

    private static TakenBackup incremental(String label, int timeline, int segment, String base) {
        return backup(label, timeline, segment, true, false, base);
    }

    private static TakenBackup backup(
            String label,
            int timeline,
            int segment,
            boolean sound,
            boolean full,
            @Nullable String base) {
        Instant ended = Instant.parse("2026-12-20T12:00:00Z").plusSeconds(segment);
        return new TakenBackup(
                label,
                ended,
                ended,
                timeline,
                new Lsn(segment * MEGABYTE + 0x200),
                1,
                1,
                sound,
                full,
                new Lsn(segment * MEGABYTE + 0x28),
                base);
    }

    private static ArchivedWal archived(List<String> segments) {
        return ArchivedWal.of(MemoryArchive.of(segments), new SegmentNames(LINE, MEGABYTE));
    }
}

package io.pgbaton.backup.archive;

import static io.pgbaton.backup.MemoryArchive.segment;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.MemoryArchive;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ArchivedWalTest {

    private static final long MEGABYTE = 1 << 20;

    /** A history in which the cluster switched from timeline 1 to 2 within segment 5. */
    private static final TimelineHistory LINE =
            new TimelineHistory(2, List.of(new TimelineHistory.Switch(1, Lsn.parse("0/500128"))));

    @Test
    void shouldDistinguishAGapFromTheEndOfTheWal() {
        // When
        ArchivedWal archived = archived(segment(1, 3), segment(1, 4), segment(2, 5), segment(2, 7));

        // Then
        assertThat(archived.gapError(segment(2, 6)))
                .get()
                .asString()
                .contains("000000020000000000000006 is missing");
        assertThat(archived.gapError(segment(2, 8))).isEmpty();
    }

    /** PostgreSQL first requests each segment on the newest timeline. */
    @Test
    void shouldAcceptASegmentOfAnyTimelineInTheHistory() {
        // When
        ArchivedWal archived = archived(segment(1, 3), segment(1, 4), segment(2, 5));

        // Then
        assertThat(archived.gapError(segment(2, 4))).isEmpty();
    }

    /** An old primary that restarted may have archived further segments on its timeline. */
    @Test
    void shouldIgnoreSegmentsWrittenPastTheFork() {
        // When
        ArchivedWal archived =
                archived(segment(1, 4), segment(2, 5), segment(1, 6), segment(1, 7), segment(3, 9));

        // Then
        assertThat(archived.gapError(segment(2, 6))).isEmpty();
    }

    @Test
    void shouldDetectAGapWhenTheSegmentNumberRollsOver() {
        // Given
        String last = "000000020000000000000FFF";
        String next = "000000020000000100000000";

        // When
        ArchivedWal archived = archived(last, "000000020000000100000001");

        // Then
        assertThat(archived.gapError(next)).isPresent();
    }

    /** PostgreSQL treats a damaged record as the end of the WAL. */
    @Test
    void shouldDistinguishADamagedSegmentFromTheEndOfTheWal() {
        // When
        ArchivedWal archived = archived(segment(1, 4), segment(2, 5), segment(2, 6));

        // Then
        assertThat(archived.earlyStopError(7)).isEmpty();
        assertThat(archived.earlyStopError(5))
                .get()
                .asString()
                .startsWith("WAL segment 000000020000000000000005 is damaged");
    }

    @Test
    void shouldFindOneGapAmongAMillionSegments() {
        // Given
        SegmentNames names = new SegmentNames(LINE, 16 * MEGABYTE);
        ArchiveListing listing = new ArchiveListing();
        LongStream.rangeClosed(1, 1_000_000)
                .filter(number -> number != 999_936)
                .mapToObj(names::name)
                .forEach(name -> listing.add(new ArchivedFile(name, name, Instant.EPOCH)));

        // When
        ArchivedWal archived = ArchivedWal.of(listing, names);

        // Then
        assertThat(archived.last()).isEqualTo(1_000_000);
        assertThat(archived.firstGap(Lsn.parse("0/1000028"))).contains("0000000200000F4200000000");
        assertThat(archived.upTo(999_935).firstGap(Lsn.parse("0/1000028"))).isEmpty();
    }

    @Test
    void shouldEndBeforeTheSwitchIfTheNewTimelineHasNoSegmentYet() {
        assertThat(archived(segment(1, 4), segment(1, 5), "00000002.history").last()).isEqualTo(4);
        assertThat(archived().last()).isEqualTo(-1);
    }

    private static ArchivedWal archived(String... segments) {
        return ArchivedWal.of(
                MemoryArchive.of(List.of(segments)), new SegmentNames(LINE, MEGABYTE));
    }
}

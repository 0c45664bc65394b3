package io.pgbaton.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.TimelineHistory;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
        assertThat(archived.earlyStopError(segment(2, 7))).isEmpty();
        assertThat(archived.earlyStopError(segment(2, 5)))
                .get()
                .asString()
                .startsWith("WAL segment 000000020000000000000005 is damaged");
    }

    private static ArchivedWal archived(String... segments) {
        return ArchivedWal.of(files(List.of(segments)), LINE, MEGABYTE);
    }

    private static Map<String, String> files(List<String> segments) {
        return segments.stream().collect(Collectors.toMap(name -> name, name -> name + ".gz"));
    }

    private static String segment(int timeline, int number) {
        return "%08X%016X".formatted(timeline, number);
    }
}

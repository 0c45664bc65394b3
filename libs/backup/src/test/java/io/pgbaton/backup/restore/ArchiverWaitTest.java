package io.pgbaton.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Rows;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link ArchiverWait} with a clock that advances 20 seconds with each poll of
 * pg_stat_archiver.
 */
class ArchiverWaitTest {

    private static final String HISTORY = "00000002.history";

    private int polls;

    @Test
    void shouldWaitForAsLongAsTheArchiverWorksOffABacklog() {
        // Given
        ArchiverWait wait =
                archiving(HISTORY, segment(1, 5), segment(1, 6), segment(1, 7), segment(2, 8));

        // When
        boolean archived = wait.await(segment(2, 8), () -> false);

        // Then
        assertThat(archived).isTrue();
        assertThat(polls).isEqualTo(5);
    }

    @Test
    void shouldStopWaitingWhenTheArchiverStalls() {
        assertThat(archiving(segment(1, 5)).await(HISTORY, () -> false)).isFalse();
    }

    @Test
    void shouldNotMistakeAHistoryFileForASegment() {
        assertThat(archiving(HISTORY).await(segment(1, 5), () -> false)).isFalse();
    }

    @Test
    void shouldNotWaitForAFileThatTheArchiverHasPassed() {
        // When
        archiving(segment(2, 8), segment(2, 9)).await(HISTORY, () -> false);

        // Then
        assertThat(polls).isOne();
    }

    @Test
    void shouldNoticeAFileThatWasArchivedBetweenTwoPolls() {
        assertThat(archiving(segment(1, 4), segment(1, 5)).await(HISTORY, () -> polls == 2))
                .isTrue();
    }

    /**
     * Returns a wait on a fake archiver that archives one more of these files at each poll, and
     * then stalls.
     */
    private ArchiverWait archiving(String... files) {
        FakeSession primary =
                new FakeSession() {
                    @Override
                    public Rows query(String sql, Duration timeout) {
                        int count = Math.min(++polls, files.length);
                        return new Rows(
                                List.of("archived_count", "last_archived_wal"),
                                List.of(Arrays.asList(String.valueOf(count), files[count - 1])));
                    }
                };
        return new ArchiverWait(
                (address, login, timeout) -> primary,
                ClusterFiles.orders("pg%d", "10.0.0.%d", ""),
                "pg1",
                Duration.ofSeconds(1),
                () -> Duration.ofSeconds(20L * polls).toNanos());
    }

    private static String segment(int timeline, int number) {
        return "%08X00000000%08X".formatted(timeline, number);
    }
}

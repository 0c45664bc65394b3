package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalTailTest {

    private static final int SIZE = 1 << 20;
    private static final int PAGE = 8192;

    @TempDir private Path wal;

    /**
     * Tests a fork in the middle of a page, before a record header that spans two pages, and at the
     * start of a page.
     */
    @ParameterizedTest
    @CsvSource({"1000, 1000, 1008", "8184, 8184, 8216", "8192, 8216, 8224"})
    void shouldEndTheWalAtTheForkAndKeepWhatFollowed(int fork, int header, int link)
            throws IOException {
        // Given
        byte[] forked = segment(3).putInt(header, 114).putLong(link, 3L * SIZE + fork - 40).array();
        Files.write(file(1, 2), segment(2).array());
        Files.write(file(1, 3), forked);
        Files.write(file(1, 4), segment(4).array());
        Files.write(file(1, 5), segment(1).array());
        Files.write(file(2, 4), segment(4).array());
        Lsn at = new Lsn(3L * SIZE + fork);

        // When
        boolean found = new WalTail(wal).cut(1, at);
        boolean again = new WalTail(wal).cut(1, at);

        // Then
        assertThat(List.of(found, again)).containsExactly(true, false);
        assertThat(file(1, 3)).hasBinaryContent(Arrays.copyOf(Arrays.copyOf(forked, fork), SIZE));
        assertThat(Path.of(file(1, 3) + ".past-fork")).hasBinaryContent(forked);
        assertThat(Path.of(file(1, 4) + ".past-fork")).exists();
        assertThat(file(1, 4)).doesNotExist();
        assertThat(file(1, 2)).hasBinaryContent(segment(2).array());
        assertThat(file(1, 5)).as("a recycled segment").exists();
        assertThat(file(2, 4)).as("another timeline").exists();
    }

    @Test
    void shouldKeepNoCopyOfLeftoversFromARecycledSegment() throws IOException {
        // Given
        Files.write(file(1, 3), segment(3).putInt(1000, 114).putLong(1008, 960).array());

        // When
        boolean found = new WalTail(wal).cut(1, new Lsn(3L * SIZE + 1000));

        // Then
        assertThat(found).isFalse();
        assertThat(wal).isDirectoryNotContaining("glob:**.past-fork");
    }

    @Test
    void shouldSetAsideAWholeSegmentThatBeginsAtTheFork() throws IOException {
        // Given
        Files.write(file(1, 2), segment(2).array());
        Files.write(file(1, 3), segment(3).array());

        // When
        boolean found = new WalTail(wal).cut(1, new Lsn(3L * SIZE));

        // Then
        assertThat(found).isTrue();
        assertThat(file(1, 3)).doesNotExist();
        assertThat(Path.of(file(1, 3) + ".past-fork")).hasBinaryContent(segment(3).array());
        assertThat(file(1, 2)).hasBinaryContent(segment(2).array());
    }

    @Test
    void shouldFindTheForkBeyondTheFirstFourGigabytes() throws IOException {
        // Given
        Path segment = wal.resolve("000000010000000100000003");
        Files.write(segment, segment(4096 + 3).array());

        // When, Then
        assertThat(new WalTail(wal).cut(1, new Lsn(1L << 32))).isTrue();
        assertThat(segment).doesNotExist();
    }

    /** The link of such a record is in the next segment. */
    @ParameterizedTest
    @CsvSource({"114, true", "0, false"})
    void shouldJudgeARecordAtTheEndOfASegmentByItsLength(int length, boolean found)
            throws IOException {
        // Given
        Files.write(file(1, 3), segment(3).putInt(SIZE - 8, length).array());

        // When, Then
        assertThat(new WalTail(wal).cut(1, new Lsn(4L * SIZE - 8))).isEqualTo(found);
    }

    @Test
    void shouldNotTakeARecordThatLinksToItselfForWal() throws IOException {
        // Given
        Files.write(
                file(1, 3), segment(3).putInt(1000, 114).putLong(1008, 3L * SIZE + 1000).array());

        // When, Then
        assertThat(new WalTail(wal).cut(1, new Lsn(3L * SIZE + 1000))).isFalse();
    }

    /** Returns a segment that contains only the page headers of this segment number. */
    private static ByteBuffer segment(long number) {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE).order(ByteOrder.nativeOrder());
        for (int page = 0; page < SIZE; page += PAGE) {
            bytes.putLong(page + 8, number * SIZE + page);
        }
        return bytes.putInt(32, SIZE).putInt(36, PAGE);
    }

    private Path file(int timeline, int number) {
        return wal.resolve("%08X%08X%08X".formatted(timeline, 0, number));
    }
}

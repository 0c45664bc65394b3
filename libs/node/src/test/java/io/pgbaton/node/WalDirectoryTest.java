package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalDirectoryTest {

    private static final int SEGMENT = 16 << 20;

    @TempDir private Path directory;

    @Test
    void shouldFindTheNewestTimelineAmongSegments() throws IOException {
        // Given
        segment("000000010000000000000003");
        segment("0000000A0000000000000003");
        Files.createFile(directory.resolve("0000000B.history"));
        Files.createDirectory(directory.resolve("archive_status"));

        // When
        WalDirectory wal = new WalDirectory(directory);

        // Then
        assertThat(wal.timeline()).hasValue(10);
    }

    @Test
    void shouldKnowWhichSegmentAPositionLiesIn() throws IOException {
        // Given
        segment("000000010000000200000003");

        // When
        WalDirectory wal = new WalDirectory(directory);

        // Then
        assertThat(wal.segment(1, Lsn.parse("2/3000148"))).hasValue("000000010000000200000003");
        assertThat(wal.segment(1, Lsn.parse("2/4000000"))).isEmpty();
        assertThat(wal.segment(1, Lsn.parse("0/3000148"))).isEmpty();
        assertThat(wal.segment(2, Lsn.parse("2/3000148"))).isEmpty();
    }

    @Test
    void shouldFindTheLastSegmentOfATimeline() throws IOException {
        // Given
        segment("000000010000000200000003");
        segment("000000010000000300000000");
        segment("000000020000000300000001");

        // When
        WalDirectory wal = new WalDirectory(directory);

        // Then
        assertThat(wal.last("000000010000000200000003")).isEqualTo("000000010000000300000000");
        assertThat(wal.last("000000020000000300000001")).isEqualTo("000000020000000300000001");
    }

    @Test
    void shouldFindNothingIfTheDirectoryIsMissing() {
        // When
        WalDirectory wal = new WalDirectory(directory.resolve("none"));

        // Then
        assertThat(wal.timeline()).isEmpty();
        assertThat(wal.segment(1, Lsn.parse("0/3000148"))).isEmpty();
    }

    private void segment(String name) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(directory.resolve(name).toFile(), "rw")) {
            file.setLength(SEGMENT);
        }
    }
}

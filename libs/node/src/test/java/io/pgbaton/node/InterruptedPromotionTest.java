package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Lsn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests with fabricated files. The lab's {@code MidPromotionIT} kills a real server in
 * mid-promotion.
 */
class InterruptedPromotionTest {

    private static final Fork FORK = new Fork(3, Lsn.parse("0/3000148"), null);

    @TempDir private Path dir;
    private Path data;
    private DataDirectory directory;

    @BeforeEach
    void whoseSignalFileIsGone() throws IOException {
        data = Files.createDirectory(dir.resolve("data"));
        Files.createDirectory(data.resolve("pg_wal"));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
        directory = new DataDirectory(data);
    }

    @ParameterizedTest
    @CsvSource({
        "in archive recovery, 3, 3, true",
        "in archive recovery, 2, 3, true",
        "in archive recovery, 3, 4, false",
        "in archive recovery, 4, 0, false",
        "in production, 3, 0, false",
        "shut down, 3, 0, false"
    })
    void shouldDetectAPromotionThatHasNotSwitchedItsTimeline(
            String state, int checkpoint, int recovered, boolean half) throws IOException {
        // Given
        PostgresTools tools = saying(state, checkpoint, recovered);

        // When, Then
        assertThat(new InterruptedPromotion(directory, FORK).isDetected(tools)).isEqualTo(half);
    }

    @Test
    void shouldLeaveAStandbyAndAnEmptyDirectoryAlone() throws IOException {
        // Given
        PostgresTools tools = saying("in archive recovery", 3, 3);
        Path empty = Files.createDirectory(dir.resolve("empty"));

        // When
        Files.createFile(data.resolve("standby.signal"));

        // Then
        assertThat(new InterruptedPromotion(directory, FORK).isDetected(tools)).isFalse();
        assertThat(new InterruptedPromotion(new DataDirectory(empty), FORK).isDetected(tools))
                .isFalse();
    }

    /** PostgreSQL would follow the newest timeline for which it finds a history file. */
    @Test
    void shouldForgetTheTimelineThatNoNodeHas() throws IOException {
        // Given
        Path own = Files.createFile(data.resolve("pg_wal/00000004.history"));
        Path before = Files.createFile(data.resolve("pg_wal/00000003.history"));
        Path segment = Files.createFile(data.resolve("pg_wal/000000040000000000000003"));

        // When
        new InterruptedPromotion(directory, FORK).undo();

        // Then
        assertThat(own).doesNotExist();
        assertThat(before).exists();
        assertThat(segment).exists();
        assertThat(directory.isStandby()).isTrue();
    }

    private PostgresTools saying(String state, int checkpoint, int recovered) throws IOException {
        Path program = Files.createDirectories(dir.resolve("bin")).resolve("pg_controldata");
        Files.writeString(
                program,
                """
                #!/bin/sh
                cat <<END
                pg_control version number:            1700
                Database cluster state:               %s
                pg_control last modified:             Fri 18 Dec 2026 03:04:05 PM UTC
                Latest checkpoint's TimeLineID:       %d
                Latest checkpoint's PrevTimeLineID:   1
                Minimum recovery ending location:     0/3000148
                Min recovery ending loc's timeline:   %d
                END
                """
                        .formatted(state, checkpoint, recovered));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return new PostgresTools(program.getParent());
    }
}

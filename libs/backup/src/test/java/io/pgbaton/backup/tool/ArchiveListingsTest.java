package io.pgbaton.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.ArchivedFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArchiveListingsTest {

    private static final String SUM = "3f87d5912652544d4c8e21d6791a8c24295f038f";

    private final List<ArchivedFile> files = new ArrayList<>();

    @Test
    void shouldFindSegmentsAndHistoryFilesInPgBackRestsListing() throws IOException {
        // Given
        String listing =
                """
                {".":{"type":"path"},"0000000100000000":{"type":"path"},\
                "0000000100000000/000000010000000000000009-%1$s.gz":{"type":"file","size":7,"time":1797798843},\
                "0000000100000000/000000010000000000000009.00000028.backup":{"type":"file","size":7,"time":1},\
                "0000000100000000/00000001000000000000000A.partial-%1$s.gz":{"type":"file","size":7,"time":1},\
                "0000000100000000/00000001000000000000000B-%1$s.gz":{"type":"file","size":0,"time":1},\
                "0000000100000000/00000001000000000000000C-%1$s.gz.pgbackrest.tmp":{"type":"file","size":7,"time":1},\
                "00000002.history":{"type":"file","size":41,"time":1797798855}}
                """
                        .formatted(SUM);

        // When
        String other = ArchiveListings.readPgBackRest(stream(listing), "17-1", files::add);

        // Then
        assertThat(files)
                .containsExactly(
                        new ArchivedFile(
                                "000000010000000000000009",
                                "17-1/0000000100000000/000000010000000000000009-" + SUM + ".gz",
                                Instant.parse("2026-12-20T20:34:03Z")),
                        new ArchivedFile(
                                "00000002.history",
                                "17-1/00000002.history",
                                Instant.parse("2026-12-20T20:34:15Z")));
        assertThat(other).isBlank();
    }

    @Test
    void shouldKeepAnErrorThatInterruptsPgBackRestsListing() throws IOException {
        // Given
        String listing =
                "{\".\":{\"type\":\"path\"},\"0000000100000000\":{\"type\":\"pa"
                        + "ERROR: [049]: no route\n";

        // When, Then
        assertThat(ArchiveListings.readPgBackRest(stream(listing), "17-1", files::add))
                .contains("ERROR: [049]: no route");
    }

    @Test
    void shouldFindSegmentsAndHistoryFilesInWalGsListing() throws IOException {
        // Given
        String listing =
                """
                type size    last modified                           name
                obj  1963295 2026-12-22 02:56:37.829573959 +0000 UTC 000000010000000000000001.lz4                \s
                obj  229     2026-12-22 02:56:37.957573961 +0000 UTC 000000010000000000000002.00000028.backup.lz4\s
                obj  66126   2026-12-22 08:26:38 +0530 IST           000000010000000000000002.br
                obj  66126   2026-12-22 02:56:38 +0000 UTC           000000010000000000000003.partial.lz4
                obj  95      2026-12-22 02:56:38 +0000 UTC           000000010000000000000003.json
                obj  41      2026-12-22 02:56:39 +0000 UTC           00000002.history.lz4
                ERROR: 2026/12/22 02:56:40.000000 no route
                """;

        // When
        String other = ArchiveListings.readWalG(stream(listing), "wal_005", files::add);

        // Then
        assertThat(files)
                .containsExactly(
                        new ArchivedFile(
                                "000000010000000000000001",
                                "wal_005/000000010000000000000001.lz4",
                                Instant.parse("2026-12-22T02:56:37.829573959Z")),
                        new ArchivedFile(
                                "000000010000000000000002",
                                "wal_005/000000010000000000000002.br",
                                Instant.parse("2026-12-22T02:56:38Z")),
                        new ArchivedFile(
                                "00000002.history",
                                "wal_005/00000002.history.lz4",
                                Instant.parse("2026-12-22T02:56:39Z")));
        assertThat(other).contains("no route").doesNotContain("obj");
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}

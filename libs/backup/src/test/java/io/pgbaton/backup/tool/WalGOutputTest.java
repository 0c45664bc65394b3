package io.pgbaton.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.store.Json;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parser with output from WAL-G 3.0.9. */
class WalGOutputTest {

    private static final String BACKUP =
            """
            {"backup_name":"base_%1$s","time":"2026-12-22T03:56:38.9Z","wal_file_name":"%1$s",
             "start_time":"2026-12-22T02:56:37.732835Z","finish_time":"2026-12-22T02:56:%2$sZ",
             "start_lsn":33554472,"finish_lsn":33554720,"is_permanent":false,"system_identifier":7721956905725449184,
             "uncompressed_size":24006656,"compressed_size":4330197}
            """;

    /**
     * Damaged pages cause this error. Without the added advice, a faulty disk would go unnoticed.
     */
    @Test
    void shouldPointToTheServerLogForTheCause() {
        assertThat(
                        WalGOutput.readableError(
                                "expect command_complete,\n  got *pgproto3.ErrorResponse"))
                .startsWith(
                        "PostgreSQL reported a problem during the backup; see its server log for the cause. If pages are damaged")
                .endsWith("expect command_complete, got *pgproto3.ErrorResponse (WAL-G)");
        assertThat(
                        WalGOutput.readableError(
                                "expect command_complete, got *pgproto3.NoticeResponse"))
                .contains("If pages are damaged");
        assertThat(WalGOutput.readableError("no such bucket")).isEqualTo("no such bucket (WAL-G)");
    }

    @Test
    void shouldReadBackupsOldestFirst() {
        // Given
        String newer = BACKUP.formatted("000000020000000000000003", "40.19472");
        String older = BACKUP.formatted("000000010000000000000002", "38.929154");

        // When
        var backups = WalGOutput.backups(printed(newer, older));

        // Then
        assertThat(backups)
                .extracting(TakenBackup::label)
                .containsExactly("base_000000010000000000000002", "base_000000020000000000000003");
        assertThat(backups.getLast())
                .isEqualTo(
                        new TakenBackup(
                                "base_000000020000000000000003",
                                Instant.parse("2026-12-22T02:56:37.732835Z"),
                                Instant.parse("2026-12-22T02:56:40.194720Z"),
                                2,
                                Lsn.parse("0/2000120"),
                                24_006_656,
                                4_330_197,
                                true,
                                true,
                                Lsn.parse("0/2000028"),
                                null));
        assertThat(WalGOutput.firstSegment(backups.getLast()))
                .isEqualTo("000000020000000000000003");
    }

    /** WAL-G prints a warning for an unknown setting, for example. */
    @Test
    void shouldSkipWarnings() {
        // Given
        String backup = BACKUP.formatted("000000010000000000000002", "38.929154");

        // When
        var systems =
                WalGOutput.systemIdentifiers("WARNING: 2026/12/22 unknown key\n" + printed(backup));

        // Then
        assertThat(systems).containsExactly("7721956905725449184");
    }

    @Test
    void shouldQuoteUnparsableOutputInTheError() {
        assertThatThrownBy(() -> WalGOutput.backups("segmentation fault"))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("segmentation fault");
    }

    /** Formats backups as a JSON array on one line, as WAL-G does. */
    private static String printed(String... backups) {
        return "[" + String.join(",", backups).replace("\n", "") + "]";
    }

    @Test
    void shouldPutTablespacesNextToTheCopy() {
        // Given
        String description =
                """
                {"LSN":50331688,"Spec":{"16386":{"loc":"/srv/big","link":"pg_tblspc/16386"},\
                "base_prefix":"/srv/data","tablespaces":["16386"]}}
                """;

        // When
        String places =
                WalGOutput.restoreSpec(description, Path.of("/copy"), Path.of("/copy.tablespaces"))
                        .orElseThrow();

        // Then
        assertThat(Json.read(places, JsonNode.class))
                .isEqualTo(
                        Json.read(
                                """
                                {"16386":{"loc":"/copy.tablespaces/16386","link":"pg_tblspc/16386"},
                                 "base_prefix":"/copy","tablespaces":["16386"]}
                                """,
                                JsonNode.class));
    }

    @Test
    void shouldNeedNoRestoreSpecWithoutTablespaces() {
        assertThat(
                        WalGOutput.restoreSpec(
                                "{\"LSN\":50331688}", Path.of("/copy"), Path.of("/beside")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "wal-g version v3.0.9 9a1b2c3 PostgreSQL, false",
        "wal-g version v3.0.8 9a1b2c3 PostgreSQL, true",
        "wal-g version v3.1 9a1b2c3 PostgreSQL, false",
        "wal-g version devel devel PostgreSQL, false",
    })
    void shouldRecognizeVersionsThatCannotTakeRemoteBackups(String printed, boolean old) {
        assertThat(WalG.isUnsupportedVersion(printed)).isEqualTo(old);
    }
}

package io.pgbaton.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.domain.Lsn;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the parser with output from pgBackRest 2.55.1. */
class PgBackRestOutputTest {

    private static final String STANZA =
            """
            [{"backup":[%s],"name":"orders","repo":[{"key":1,"status":{"code":%2$d,"message":"%3$s"}}],
              "status":{"code":%2$d,"message":"%3$s"}}]
            """;

    @Test
    void shouldReadABackup() {
        // Given
        String backup =
                """
                {"archive":{"start":"000000020000000000000009","stop":"00000002000000000000000A"},"error":false,
                 "info":{"delta":23422058,"repository":{"delta":3027691,"size":3027691},"size":23422058},
                 "label":"20261220-203403F","lsn":{"start":"0/900028","stop":"0/A00050"},
                 "timestamp":{"start":1797798843,"stop":1797798855},"type":"full"}
                """;

        // When
        var backups = PgBackRestOutput.backups(STANZA.formatted(backup, 0, "ok"));

        // Then
        assertThat(backups)
                .containsExactly(
                        new TakenBackup(
                                "20261220-203403F",
                                Instant.parse("2026-12-20T20:34:03Z"),
                                Instant.parse("2026-12-20T20:34:15Z"),
                                2,
                                Lsn.parse("0/A00050"),
                                23_422_058,
                                3_027_691,
                                true,
                                true,
                                Lsn.parse("0/900028"),
                                null));
    }

    @Test
    void shouldReadWhatAnIncrementalBackupNeeds() {
        // Given
        String backup =
                """
                {"label":"20261220-203403F_20261221-020000I","prior":"20261220-203403F","type":"incr",
                 "reference":["20261220-203403F"]}
                """;

        // When
        TakenBackup read = PgBackRestOutput.backups(STANZA.formatted(backup, 0, "ok")).getFirst();

        // Then
        assertThat(read.full()).isFalse();
        assertThat(read.base()).isEqualTo("20261220-203403F");
    }

    /** After pg_upgrade and stanza-upgrade, the old version's backups remain in the same stanza. */
    @Test
    void shouldLeaveOutBackupsOfAnEarlierMajorVersion() {
        // Given
        String json =
                """
                [{"backup":[{"database":{"id":1,"repo-key":1},"label":"OLD"},
                            {"database":{"id":2,"repo-key":1},"label":"NEW"},
                            {"database":{"id":1,"repo-key":2},"label":"OTHER"}],
                  "db":[{"id":1,"repo-key":1,"version":"17"},{"id":2,"repo-key":1,"version":"18"},
                        {"id":1,"repo-key":2,"version":"18"}],"status":{"code":0,"message":"ok"}}]
                """;

        // When
        List<TakenBackup> backups = PgBackRestOutput.backups(json);

        // Then
        assertThat(backups).extracting(TakenBackup::label).containsExactly("NEW", "OTHER");
    }

    /**
     * A backup without the annotation, such as one from an earlier pgbaton version, may have been
     * taken from a standby.
     */
    @Test
    void shouldReportWhetherAllFilesCameFromThePrimary() {
        // Given
        String first = "{\"label\":\"F1\",%s\"reference\":null}";
        String second =
                ",{\"label\":\"F1_I\",\"annotation\":{\"pgbaton-source\":\"%s\"},\"reference\":[\"F1\"]}";
        String noted = first.formatted("\"annotation\":{\"pgbaton-source\":\"primary\"},");

        // When / Then
        assertThat(ofPrimary("")).isFalse();
        assertThat(ofPrimary(noted)).isTrue();
        assertThat(ofPrimary(noted + second.formatted("primary"))).isTrue();
        assertThat(ofPrimary(noted + second.formatted("standby"))).isFalse();
        assertThat(ofPrimary(first.formatted("") + second.formatted("primary"))).isFalse();
    }

    private static boolean ofPrimary(String backups) {
        return PgBackRestOutput.copiedFromPrimary(STANZA.formatted(backups, 0, "ok"));
    }

    @Test
    void shouldTreatAMissingStanzaAsEmpty() {
        assertThat(PgBackRestOutput.backups(STANZA.formatted("", 1, "missing stanza path")))
                .isEmpty();
    }

    @Test
    void shouldFindTheRepositoriesByTheirNumbers() {
        // Given
        String answer =
                """
                [{"backup":[],"name":"orders","status":{"code":4,"message":"different across repos"},
                  "repo":[{"key":2,"status":{"code":0,"message":"ok"}},
                          {"key":3,"status":{"code":2,"message":"no valid backups"}}]}]
                """;

        // When / Then
        assertThat(PgBackRestOutput.repositories(answer)).containsExactly(2, 3);
    }

    @Test
    void shouldFindTheTablespacesOfABackup() {
        // Given
        String backup =
                """
                {"label":"20261222-142920F",
                 "tablespace":[{"destination":"/fast","name":"fast","oid":16384}]}
                """;

        // When / Then
        assertThat(PgBackRestOutput.tablespaces(STANZA.formatted(backup, 0, "ok")))
                .containsExactly("16384");
    }

    /** pgBackRest exits with 0 even if the repository is unreachable. */
    @Test
    void shouldReportAnUnreachableRepository() {
        assertThatThrownBy(() ->
                        PgBackRestOutput.backups(
                                STANZA.formatted("", 99, "[FileOpenError] no route")))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("[FileOpenError] no route");
    }

    @Test
    void shouldFindTheArchiveOfTheDatabaseAfterAStanzaUpgrade() {
        // Given
        String info =
                """
                [{"archive":[{"database":{"id":1,"repo-key":1},"id":"16-1"},{"database":{"id":2,"repo-key":1},"id":"17-3"}],
                  "db":[{"id":1,"repo-key":1,"system-id":7,"version":"16"},{"id":2,"repo-key":1,"system-id":7710450995680237267,"version":"17"}],
                  "status":{"code":0}}]
                """;

        // When, Then
        assertThat(PgBackRestOutput.currentDatabase(info))
                .contains(new PgBackRestOutput.Database("7710450995680237267", "17-3"));
        assertThat(PgBackRestOutput.currentDatabase(STANZA.formatted("", 1, "missing stanza path")))
                .isEmpty();
    }
}

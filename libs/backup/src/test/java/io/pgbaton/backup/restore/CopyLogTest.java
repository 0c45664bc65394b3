package io.pgbaton.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyLogTest {

    @Test
    void shouldFindTheErrorThatEndedRecoveryInALogThatIsNotUtf8(@TempDir Path data)
            throws IOException {
        // Given
        Files.writeString(
                data.resolve(CopyLog.NAME),
                """
                [7] FATAL:  the database system is starting up
                [5] LOG:  recovery has passed restore point "déjà"
                [5] LOG:  last completed transaction was at log time 2026-12-20 12:00:00.25+00
                [5] FATAL:  recovery ended before configured recovery target was reached
                [4] LOG:  database system is shut down
                """,
                StandardCharsets.ISO_8859_1);

        // When
        CopyLog log = new CopyLog(data);

        // Then
        assertThat(log.startupError()).startsWith("recovery ended before");
        assertThat(log.lastReplayedCommitTime()).contains(Instant.parse("2026-12-20T12:00:00.25Z"));
    }
}

package io.pgbaton.lab.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that the WAL is archived for an application's commit, but not for the heartbeats. */
@Tag("long-backup")
class IdleArchiveIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** A part of the statement with which the decider checks for changes. */
    private static final String CHECK = "as uncounted";

    @RegisterExtension
    static final AdoptedLab LAB = new AdoptedLab(builder -> builder.with(LabPlan.Extra.PGBACKREST));

    @Test
    void shouldCompleteASegmentOnlyAfterAnApplicationHasWritten() {
        // Given
        PostgresServer primary = LAB.lab().primary().orElseThrow();
        primary.asSuperuser(
                """
                alter system set archive_timeout = 0;
                alter system set autovacuum_naptime = 5;
                select pg_reload_conf();
                alter role %s set log_statement = 'all';
                """
                        .formatted(Role.CONTROL.user()));
        awaitChecks(primary, 2);
        String idle = segment(primary);

        // When
        awaitChecks(primary, 3);

        // Then
        assertThat(segment(primary)).isEqualTo(idle);
        primary.asSuperuser("\\connect orders\ncreate table written as select 1;");
        Await.until("a new segment", TIMEOUT, () -> !segment(primary).equals(idle));
    }

    private static void awaitChecks(PostgresServer primary, int more) {
        long before = checks(primary);
        Await.until("the decider's checks", TIMEOUT, () -> checks(primary) >= before + more);
    }

    private static long checks(PostgresServer primary) {
        try {
            return Files.readAllLines(LAB.lab().run().log(primary.name())).stream()
                    .filter(line -> line.contains(CHECK))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String segment(PostgresServer primary) {
        try (Connection connection = primary.connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("select pg_walfile_name(pg_current_wal_lsn())")) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}

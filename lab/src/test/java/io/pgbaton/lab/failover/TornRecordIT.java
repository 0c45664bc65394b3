package io.pgbaton.lab.failover;

import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a failover after a busy primary dies in the middle of a WAL record. The primary flushes WAL
 * pages as they fill, so all standbys have the beginning of the record and none has its end.
 */
class TornRecordIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * Writes a series of WAL records that each span several pages, without committing. The total
     * stays below one segment.
     */
    private static final String MUCH =
            """
            DO $$ BEGIN
              LOOP
                PERFORM pg_logical_emit_message(false, 'much', repeat('x', 20000));
                PERFORM pg_sleep(0.1);
              END LOOP;
            END $$
            """;

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    @Test
    void shouldSealAlthoughTheLastWalRecordIsIncompleteOnEveryStandby() {
        // Given
        String old = CLUSTER.topology().primary();
        PostgresServer primary = CLUSTER.lab().node(old);
        primary.asSuperuser("SELECT pg_switch_wal()");
        Thread.ofVirtual().start(() -> write(primary));
        Await.until("much to be written", TIMEOUT, () -> writes(primary));

        // When
        CLUSTER.lab().kill(old);

        // Then
        Await.until("another primary", TIMEOUT, () -> !CLUSTER.topology().primary().equals(old));
        CLUSTER.lab().restart(old);
        Health.await(CLUSTER.lab());
    }

    private static void write(PostgresServer primary) {
        try (Connection connection = primary.connect(Role.APP, "orders");
                Statement much = connection.createStatement()) {
            much.execute(MUCH);
        } catch (SQLException e) {
            // Expected: the primary's host was killed.
        }
    }

    private static boolean writes(PostgresServer primary) {
        try (Connection connection = primary.connect(Role.CONTROL, "postgres");
                Statement ask = connection.createStatement();
                var row =
                        ask.executeQuery(
                                "SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'DO %' AND"
                                        + " now() - query_start > interval '1 second'")) {
            return row.next() && row.getInt(1) == 1;
        } catch (SQLException e) {
            return false;
        }
    }
}

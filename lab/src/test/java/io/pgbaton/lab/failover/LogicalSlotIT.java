package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that a logical decoding consumer finds its replication slot, and every change, on the new
 * primary after each failover.
 */
@Tag("long-recovery")
class LogicalSlotIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    @Test
    void shouldDecodeEveryChangeAfterEachOfThreePromotions() throws SQLException {
        // Given
        everywhere("ALTER SYSTEM SET sync_replication_slots = on");
        everywhere("ALTER SYSTEM SET hot_standby_feedback = on");
        everywhere("SELECT pg_reload_conf()");
        onPrimary("CREATE TABLE changed (id int)");
        onPrimary(
                "SELECT pg_create_logical_replication_slot('consumer', 'test_decoding', false, false, true)");
        Set<Integer> seen = new HashSet<>();

        // When
        for (int move = 0; move < 3; move++) {
            String old = CLUSTER.topology().primary();
            Await.until("the slot on each standby", SOON, () -> synced(old, seen));
            onPrimary("INSERT INTO changed VALUES (" + move + ")");
            CLUSTER.lab().kill(old);
            Await.until("another primary", SOON, () -> !CLUSTER.topology().primary().equals(old));
            consume(seen);
            CLUSTER.lab().restart(old);
            Health.await(CLUSTER.lab());
        }

        // Then
        assertThat(seen).containsExactlyInAnyOrder(0, 1, 2);
    }

    /** Drops the slot, because the other test classes that share this lab do not consume it. */
    @AfterEach
    void goOnWithoutConsumer() {
        primary()
                .asSuperuser(
                        "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
                                + " WHERE slot_name = 'consumer'");
        try {
            Await.until(
                    "the standbys to drop theirs",
                    SOON,
                    () -> CLUSTER.lab().nodes().stream().noneMatch(LogicalSlotIT::has));
        } finally {
            everywhere("ALTER SYSTEM RESET sync_replication_slots");
            everywhere("ALTER SYSTEM RESET hot_standby_feedback");
            everywhere("SELECT pg_reload_conf()");
        }
    }

    private static void everywhere(String statement) {
        CLUSTER.lab().nodes().forEach(node -> node.asSuperuser(statement));
    }

    private static PostgresServer primary() {
        return CLUSTER.lab().node(CLUSTER.topology().primary());
    }

    private static void onPrimary(String statement) throws SQLException {
        primary().asSuperuser(statement);
    }

    /**
     * Consumes changes, and returns whether every standby has the slot. A slot is synchronized only
     * after its consumer has advanced past the position at which it was created.
     */
    private static boolean synced(String primary, Set<Integer> seen) {
        consume(seen);
        return CLUSTER.lab().nodes().stream()
                .filter(node -> !node.name().equals(primary))
                .allMatch(LogicalSlotIT::has);
    }

    private static boolean has(PostgresServer standby) {
        try (Connection connection = standby.connect(Role.CONTROL, "postgres");
                Statement ask = connection.createStatement();
                ResultSet row =
                        ask.executeQuery(
                                "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'consumer'"
                                        + " AND synced AND NOT temporary")) {
            return row.next() && row.getInt(1) == 1;
        } catch (SQLException e) {
            return false;
        }
    }

    /** Reads the slot's changes as the replication role, as a real consumer would. */
    private static void consume(Set<Integer> seen) {
        try (Connection connection = primary().connect(Role.REPLICATION, "postgres");
                Statement take = connection.createStatement();
                ResultSet row =
                        take.executeQuery(
                                "SELECT substring(data from 'INSERT: id\\[integer\\]:(\\d+)')::int"
                                        + " FROM pg_logical_slot_get_changes('consumer', null, null)"
                                        + " WHERE data LIKE '%public.changed: INSERT%'")) {
            while (row.next()) {
                seen.add(row.getInt(1));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}

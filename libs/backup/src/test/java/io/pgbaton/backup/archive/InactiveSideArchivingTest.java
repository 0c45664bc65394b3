package io.pgbaton.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Rows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InactiveSideArchivingTest {

    private static final ClusterSpec SPEC = ClusterFiles.orders(2, "pg%d-18", "pg%d", "");

    private final Map<String, String> answers =
            new HashMap<>(
                    Map.of(
                            "pg_walfile_name", "1",
                            "pgbaton.promised", "0_0",
                            "pg_try_advisory_lock", "t",
                            "starts_with", "f"));
    private final List<String> changes = new ArrayList<>();

    @Test
    void shouldArchiveForTheEpochOfTheNodesPromise() {
        // When
        letArchive();

        // Then
        assertThat(changes)
                .containsExactly(
                        "select pg_drop_replication_slot(slot_name) from pg_replication_slots where"
                                + " slot_name ~ '^pgbaton_[0-9]+_pg2_18$'",
                        "select pg_create_physical_replication_slot('pgbaton_0_pg2_18')",
                        "alter system set pgbaton.archive = '0 1'",
                        "select pg_switch_wal()");
    }

    @Test
    void shouldNotChangeANodeThatAlreadyArchives() {
        // Given
        answers.putAll(Map.of("pgbaton.archive", "0 1", "starts_with", "t"));

        // When
        letArchive();

        // Then
        assertThat(changes).isEmpty();
    }

    /** The session that holds the lock may be switching the sides of the upgrade. */
    @Test
    void shouldWaitWhileAnotherSessionHoldsTheLock() {
        // Given
        answers.put("pg_try_advisory_lock", "f");

        // When
        letArchive();

        // Then
        assertThat(changes).isEmpty();
    }

    private void letArchive() {
        InactiveSideArchiving.permitArchiving(
                (address, login, timeout) -> new Primary(), SPEC, "pg2-18", Duration.ofSeconds(1));
    }

    /**
     * A fake session that answers queries by keyword, and records the statements that would change
     * something.
     */
    private final class Primary extends FakeSession {

        @Override
        public Rows query(String sql, Duration timeout) {
            if (sql.matches("alter .*|.*(drop|create|switch).*")) {
                changes.add(sql);
                return rows(null);
            }
            return answers.entrySet().stream()
                    .filter(answer -> sql.contains(answer.getKey()))
                    .findFirst()
                    .map(answer -> rows(answer.getValue()))
                    .orElseGet(() -> rows(null));
        }

        private static Rows rows(@Nullable String value) {
            return new Rows(List.of("value"), List.of(Arrays.asList(value)));
        }
    }
}

package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.AlertOpened;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ArchiveGrantTest {

    private static final String BACKUP =
            "  backup: { engine: pgbackrest, repository: /etc/pgbackrest.conf }\n";
    private static final Promise MINE = new Promise(new Epoch(4), 7);

    private final DeciderFixture fixture = new DeciderFixture(BACKUP).healthy();
    private final Topology topology = fixture.topology("pg1");
    private final Map<String, String> answers =
            new HashMap<>(Map.of("pgbaton.promised", "4_7", "pg_try_advisory_lock", "t"));
    private final List<String> changes = new ArrayList<>();
    private final ArchiveGrant grant = new ArchiveGrant(context());

    @Test
    void shouldLetThePrimaryOfASealedEpochArchive() {
        // When
        grant.grant(MINE, topology);

        // Then
        assertThat(changes)
                .containsExactly(
                        "alter system set pgbaton.archive = '4 2'", "select pg_switch_wal()");
        assertThat(grant.due(topology)).isFalse();
    }

    /** The lock may belong to a recovery, whose session must not be terminated. */
    @Test
    void shouldWaitWhileAnotherSessionHoldsTheLock() {
        // Given
        answers.put("pg_try_advisory_lock", "f");

        // When
        grant.grant(MINE, topology);

        // Then
        assertThat(changes).isEmpty();
        assertThat(grant.due(topology)).isTrue();
    }

    @Test
    void shouldNotGrantThePermitToANodeWithALaterPromise() {
        // Given
        answers.put("pgbaton.promised", "5_9");

        // When
        grant.grant(MINE, topology);

        // Then
        assertThat(changes).isEmpty();
    }

    @Test
    void shouldAlertIfThePrivilegeIsMissing() {
        // Given
        answers.remove("pg_try_advisory_lock");

        // When
        grant.grant(MINE, topology);

        // Then
        assertThat(fixture.reported)
                .singleElement()
                .isInstanceOfSatisfying(
                        AlertOpened.class,
                        opened -> assertThat(opened.alert()).isEqualTo("archive-not-granted"));
    }

    @Test
    void shouldHaveNothingToDoWithoutBackups() {
        assertThat(new ArchiveGrant(new DeciderFixture("").context).due(topology)).isFalse();
    }

    private RecoveryContext context() {
        return TestContexts.recovery(
                fixture.context.spec(),
                (address, login, timeout) -> new Primary(),
                fixture.context.guard(),
                fixture.context.timing(),
                fixture.context.events(),
                fixture.context.clock());
    }

    /**
     * A session that selects its response by a substring of the query, and records statements that
     * would change something.
     */
    private final class Primary extends FakeSession {

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            if (sql.startsWith("alter") || sql.contains("switch")) {
                changes.add(sql);
                return rows(null);
            }
            for (Map.Entry<String, String> answer : answers.entrySet()) {
                if (sql.contains(answer.getKey())) {
                    return rows(answer.getValue());
                }
            }
            if (sql.contains("lock")) {
                throw new NodeException(NodeException.Kind.SQL, "42501", "permission denied");
            }
            return rows(null);
        }

        private static Rows rows(@Nullable String value) {
            List<@Nullable String> row = new ArrayList<>();
            row.add(value);
            return new Rows(List.of("value"), List.of(row));
        }
    }
}

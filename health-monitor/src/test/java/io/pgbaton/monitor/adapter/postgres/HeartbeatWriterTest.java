package io.pgbaton.monitor.adapter.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.monitor.domain.HeartbeatResult;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HeartbeatWriterTest {

    private static final NodeAddress PG1 = new NodeAddress("pg1", "127.0.0.1", 5432);
    private static final Login LOGIN =
            new Login(new Role("m", Path.of("m")), "postgres", "pgbaton-heartbeat-a-1", false);
    private static final String UPSERT = "insert into pgbaton.heartbeat";
    private static final String ROOM = "from room";
    private static final String LEFTOVER = "count(*) > 0";

    private final Map<String, NodeException> failing = new LinkedHashMap<>();
    private final List<String> asked = new ArrayList<>();
    private int dials;
    private boolean leftover;
    private @Nullable NodeException connecting;

    private final HeartbeatWriter writer =
            new HeartbeatWriter(
                    (address, login, timeout) -> {
                        dials++;
                        if (connecting != null) {
                            throw connecting;
                        }
                        return new Scripted();
                    },
                    "a",
                    Duration.ofSeconds(2));

    private HeartbeatResult write() {
        return writer.write(PG1, LOGIN, new Epoch(3), Instant.EPOCH, true);
    }

    private static NodeException sql(String state) {
        return new NodeException(Kind.SQL, state, "the server's words");
    }

    @Test
    void shouldWriteAndTestForFreeSpaceOverOneConnection() {
        // When
        HeartbeatResult first = write();
        HeartbeatResult second = write();

        // Then
        assertThat(List.of(first, second)).containsOnly(HeartbeatResult.COMMITTED);
        assertThat(dials).isEqualTo(1);
        assertThat(asked.getFirst()).contains("lock_timeout", "work_mem");
        assertThat(asked).filteredOn(sql -> sql.contains(UPSERT)).hasSize(2);
        assertThat(asked).filteredOn(sql -> sql.contains(ROOM)).hasSize(2);
    }

    @Test
    void shouldWriteNoTemporaryFileUnlessAsked() {
        // When
        HeartbeatResult result = writer.write(PG1, LOGIN, new Epoch(3), Instant.EPOCH, false);

        // Then
        assertThat(result).isEqualTo(HeartbeatResult.COMMITTED);
        assertThat(asked)
                .anyMatch(sql -> sql.contains(UPSERT))
                .noneMatch(sql -> sql.contains(ROOM));
    }

    @Test
    void shouldReconnectWhenTheRoleChanges() {
        // Given
        write();
        Login other = new Login(new Role("n", Path.of("n")), "postgres", "heartbeat", false);

        // When
        writer.write(PG1, other, new Epoch(3), Instant.EPOCH, true);

        // Then
        assertThat(dials).isEqualTo(2);
    }

    @Test
    void shouldReportDiskFullWithoutFreeSpaceEvenIfTheRowWasWritten() {
        // Given
        failing.put(ROOM, sql("53100"));

        // When
        HeartbeatResult result = write();

        // Then
        assertThat(result.outcome()).isEqualTo(HeartbeatOutcome.DISK_FULL);
        assertThat(asked).anyMatch(sql -> sql.contains(UPSERT));
    }

    /** The disk space test can also fail for other reasons, such as a limit on temporary files. */
    @Test
    void shouldIgnoreOtherErrorsOfTheFreeSpaceTest() {
        // Given
        failing.put(ROOM, sql("53400"));

        // Then
        assertThat(write()).isEqualTo(HeartbeatResult.COMMITTED);
    }

    @Test
    void shouldReportACommitWhoseFreeSpaceTestTimesOut() {
        // Given
        failing.put(ROOM, new NodeException(Kind.SILENT, null, "no answer"));

        // Then
        assertThat(write()).isEqualTo(HeartbeatResult.COMMITTED);
    }

    @Test
    void shouldReportReadOnlyIfTheNodeRejectsWrites() {
        // Given
        failing.put(UPSERT, sql("25006"));

        // Then
        assertThat(write().outcome()).isEqualTo(HeartbeatOutcome.READ_ONLY);
        assertThat(dials).isEqualTo(1);
    }

    @Test
    void shouldReconnectAfterACommitThatHung() {
        // Given
        failing.put(UPSERT, new NodeException(Kind.SILENT, null, "no answer"));
        HeartbeatResult hung = write();
        failing.clear();

        // When
        HeartbeatResult next = write();

        // Then
        assertThat(hung.outcome()).isEqualTo(HeartbeatOutcome.UNANSWERED);
        assertThat(hung.issued()).isTrue();
        assertThat(next).isEqualTo(HeartbeatResult.COMMITTED);
        assertThat(dials).isEqualTo(2);
    }

    @Test
    void shouldReportThatNothingWasSentWithoutAConnection() {
        // Given
        connecting = new NodeException(Kind.SILENT, null, "no answer");

        // Then
        assertThat(write().issued()).isFalse();
    }

    /** Another session's lock on the table does not mean that the primary cannot commit. */
    @Test
    void shouldClassifyALockAsAFailure() {
        // Given
        failing.put(UPSERT, sql("55P03"));

        // Then
        assertThat(write().outcome()).isEqualTo(HeartbeatOutcome.FAILED);
    }

    @Test
    void shouldClassifyALockHeldByItsOwnHungSessionAsAHang() {
        // Given
        failing.put(UPSERT, sql("55P03"));
        leftover = true;

        // Then
        assertThat(write().outcome()).isEqualTo(HeartbeatOutcome.UNANSWERED);
    }

    /** A fake session that answers the heartbeat's statements. */
    private final class Scripted extends FakeSession {
        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            asked.add(sql);
            for (Map.Entry<String, NodeException> failure : failing.entrySet()) {
                if (sql.contains(failure.getKey())) {
                    throw failure.getValue();
                }
            }
            String value = sql.contains(LEFTOVER) && leftover ? "t" : "f";
            return new Rows(List.of("value"), List.of(List.of(value)));
        }
    }
}

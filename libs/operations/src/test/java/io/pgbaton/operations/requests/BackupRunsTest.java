package io.pgbaton.operations.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.BackupRun.State;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.audit.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests requesting a backup and waiting for it, as a service would. */
class BackupRunsTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");
    private static final Key<BackupRun> KEY = BackupKeys.run("orders", RunKind.BACKUP);

    private final MemoryStore store = new MemoryStore();
    private final BackupRun asked = BackupRun.request("1", "ann", NOON);
    private Instant now = NOON;
    private final EtcdOperations operations = new EtcdOperations(store, "orders", () -> now);

    @BeforeEach
    void declarePgBackRest() {
        declare("{ engine: pgbackrest, repository: /etc/pgbackrest.conf }");
    }

    private OperationRecord submit(boolean incremental) {
        return operations.submit(new OperationRequest.TakeBackup(null, incremental), "ann");
    }

    @Test
    void shouldWaitForARunThatIsRetried() {
        // Given
        OperationRecord submitted = submit(false);
        BackupRun run = submitted.request(BackupRun.class);
        store.put(KEY, run.withNextAttempt(NOON).awaitingRetry(NOON, "no space"));
        Instant evening = NOON.plus(Duration.ofHours(6));
        List<String> reported = new ArrayList<>();
        OperationWait wait =
                new OperationWait(
                        operations,
                        () -> now,
                        millis -> {
                            if (now.equals(evening)) {
                                store.put(KEY, run.withNextAttempt(now).done(now, "b1", null));
                            }
                            now = evening;
                        });

        // When
        BackupRun ended =
                wait.await(submitted, running -> reported.add(String.valueOf(running.detail())))
                        .request(BackupRun.class);

        // Then
        assertThat(ended.state()).isEqualTo(State.DONE);
        assertThat(reported).containsOnly("no space");
    }

    @Test
    void shouldCancelARunThatNoSchedulerStarts() {
        // Given
        OperationWait wait =
                new OperationWait(operations, () -> now, millis -> now = now.plusSeconds(15));

        // When, Then
        assertThatThrownBy(() -> wait.await(submit(false), running -> {}))
                .isInstanceOf(RequestFailedException.class)
                .hasMessage(
                        "the backup of orders did not start within 20 s: no backup-scheduler"
                                + " is running for this cluster, so start one; the request was canceled");
        assertThat(store.get(KEY).orElseThrow().value().state()).isEqualTo(State.CANCELLED);
    }

    @Test
    void shouldRequestAnIncrementalBackupIfTheToolSupportsIt() {
        // When
        BackupRun run = submit(true).request(BackupRun.class);

        // Then
        assertThat(run.incremental()).isTrue();
        assertThat(store.get(KEY).orElseThrow().value()).isEqualTo(run);

        // When
        declare("{ engine: wal-g, repository: /etc/wal-g.json }");

        // Then
        assertThatThrownBy(() -> submit(true))
                .isInstanceOf(RequestFailedException.class)
                .hasMessageContaining("omit --incremental");
    }

    /** A scheduler of an earlier version wrote the record without the field {@code incremental}. */
    @Test
    void shouldReadARunWithoutABackupType() {
        // Given
        String written = Json.write(asked).replace(",\"incremental\":false", "");

        // When, Then
        assertThat(written).doesNotContain("incremental");
        assertThat(Json.read(written, BackupRun.class)).isEqualTo(asked);
    }

    private void declare(String backup) {
        String yaml = ClusterFiles.text(2, "pg%d", "pg%d", "  backup: " + backup + "\n");
        store.commit(
                null,
                DeclaredFile.of(store, "orders")
                        .changesToReplaceWith(
                                new StoredSpec(yaml, "ada", NOON),
                                ClusterSpecReader.read(yaml, "the test")));
    }
}

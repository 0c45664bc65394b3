package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress.Step;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.node.UpgradeStep.Turn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node of the inactive side reports its removal only once its data is deleted. */
class UpgradeStepTest {

    private static final String NODE = "pg1-18";

    @TempDir private Path directory;
    private final MemoryStore store = new MemoryStore();
    private final List<String> messages = new ArrayList<>();
    private Path data;

    @BeforeEach
    void aSideThatIsBeingRemoved() throws IOException {
        store.put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", Samples.NOW))
                .put(
                        Key.majorUpgrade("orders"),
                        Samples.upgrade().withState(MajorUpgrade.State.REMOVING, null));
        data = OldPrimaryFiles.createIn(directory);
    }

    @Test
    void shouldNotReportRemovalWhileAnotherRunHoldsTheLock() {
        // Given
        try (DataDirectoryLock _ = new DataDirectory(data).lock().orElseThrow()) {
            // When
            Turn turn = take();

            // Then
            assertNotRemoved(turn);
        }
        assertRemoved(take());
    }

    @Test
    void shouldNotReportRemovalUntilAFailedDeletionSucceeds() throws IOException {
        // Given
        Path obstacle = Files.createFile(new DataDirectory(data).paths().ownFiles());

        // When
        Turn turn = take();

        // Then
        assertThat(messages).anyMatch(message -> message.contains("cannot move aside"));
        assertNotRemoved(turn);
        Files.delete(obstacle);
        assertRemoved(take());
    }

    private void assertNotRemoved(Turn turn) {
        assertThat(turn).isEqualTo(Turn.AGAIN);
        assertThat(reported()).isNotEqualTo(Optional.of(Step.REMOVED));
        assertThat(data.resolve("PG_VERSION")).exists();
    }

    private void assertRemoved(Turn turn) {
        assertThat(turn).isEqualTo(Turn.REMOVED);
        assertThat(reported()).contains(Step.REMOVED);
        assertThat(data).doesNotExist();
    }

    private Optional<Step> reported() {
        return store.get(Key.upgraded("orders", NODE)).map(report -> report.value().step());
    }

    private Turn take() {
        return new UpgradeStep(
                        NODE,
                        new DataDirectory(data),
                        new PostgresTools(null),
                        InstantSource.fixed(Samples.NOW),
                        this::receive)
                .runNextStep(store, "orders");
    }

    private void receive(String message) {
        messages.add(message);
        if (message.contains("cannot move aside")) {
            // Skip the pause that follows a failure.
            Thread.currentThread().interrupt();
        }
    }
}

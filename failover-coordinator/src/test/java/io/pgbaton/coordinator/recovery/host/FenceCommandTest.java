package io.pgbaton.coordinator.recovery.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when {@code fence.command} is run, using real processes. */
class FenceCommandTest {

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource({
        "FAILOVER, REVOKING, true, true",
        "FAILOVER, REVOKING, false, false",
        "FAILOVER, READOPTING, true, false",
        "SWITCHOVER, REVOKING, true, false"
    })
    void shouldRunOnceForEachDeciderOfAFailover(
            Journal.Kind kind, RecoveryPhase phase, boolean first, boolean due) {
        // Given
        RecoveryFixture fixture =
                new RecoveryFixture("  fence: { command: [power-off, '{host}'] }\n");
        Journal begun =
                Journal.begin(new Epoch(2), 7, kind, "r1", "dead: a test", RecoveryFixture.NOW);
        Journal journal = phase == RecoveryPhase.REVOKING ? begun : begun.withPhase(phase);

        // When
        Optional<FenceCommand> command =
                FenceCommand.ifConfigured(fixture.context.spec(), journal, first, _ -> true);

        // Then
        assertThat(command.isPresent()).isEqualTo(due);
    }

    @Test
    void shouldRunNothingIfNoCommandIsConfigured() {
        // Given
        RecoveryFixture fixture = new RecoveryFixture();
        Journal begun = Epochs.begin(fixture.journalStore, "r1", "dead", RecoveryFixture.NOW);

        // When
        Optional<FenceCommand> command =
                FenceCommand.ifConfigured(fixture.context.spec(), begun, true, _ -> true);

        // Then
        assertThat(command).isEmpty();
    }

    @Test
    void shouldBeStartedByAFailoverThatDoesNotWaitForIt() {
        // Given
        Path marker = directory.resolve("fenced");
        Path held = directory.resolve("held");
        RecoveryFixture fixture =
                new RecoveryFixture(
                        "  fence: { command: [sh, -c, 'until [ -e %s ]; do sleep 0.01; done; touch %s', '{node}'] }\n"
                                .formatted(held, marker));

        // When
        Outcome outcome =
                new Recovery(fixture.context, fixture.journalStore).begin("r1", "dead: a test");

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(marker).doesNotExist();
        assertThat(held.toFile().mkdir()).isTrue();
        await().until(() -> Files.exists(marker));
    }
}

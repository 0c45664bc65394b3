package io.pgbaton.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StepCommandTest {

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void theNewVersionServes() {
        console.store.put(
                Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW));
        put(
                Samples.upgrade()
                        .withSidesSwitched(Samples.YAML, Lsn.ZERO, "moved to PostgreSQL 18 by ann")
                        .withState(State.FOLLOWING, null));
        console.whileWaiting = () -> put(order().withState(State.OVER, null));
    }

    @Test
    void shouldDeleteNothingWithoutConfirmation() {
        // When
        int nobody = console.run("major-upgrade", "finish");
        int mistyped = console.run("major-upgrade", "finish", "--confirm", "billing");

        // Then
        assertThat(nobody).isEqualTo(1);
        assertThat(mistyped).isEqualTo(1);
        assertThat(console.err())
                .contains("pass --confirm orders")
                .contains("\"billing\" does not match the cluster's name");
        assertThat(order().state()).isEqualTo(State.FOLLOWING);
    }

    @Test
    void shouldShowWhatIsDeletedAndRequireTypingTheName() {
        // Given
        console.typed = Optional.of("orders");

        // When
        int exit = console.run("major-upgrade", "finish");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .isEqualTo(
                        """
                        the PostgreSQL 17 data will be deleted on: pg1, pg2, pg3
                        you cannot switch back afterwards
                        cluster orders: PostgreSQL 18 is active; the upgrade has ended
                        """);
    }

    @Test
    void shouldNotPromptForAStepThatIsNotPossible() {
        // Given
        put(Samples.upgrade());

        // When
        int exit = console.run("major-upgrade", "finish");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("PostgreSQL 17 is still active");
        assertThat(console.questions).isEmpty();
    }

    @Test
    void shouldPrintTheClusterFileThatAppliesSinceTheSwitch() {
        // When
        int exit = console.run("major-upgrade", "file");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out()).isEqualTo(Samples.YAML);
    }

    private void put(MajorUpgrade upgrade) {
        console.store.put(Key.majorUpgrade("orders"), upgrade);
    }

    private MajorUpgrade order() {
        return console.store.get(Key.majorUpgrade("orders")).orElseThrow().value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"switchback", "cancel"})
    void shouldRefuseToReturnToPostgres15(String step) {
        put(
                MajorUpgrade.request(
                                "u1",
                                "ann",
                                CommandConsole.NOW,
                                15,
                                18,
                                Samples.YAML,
                                "pg3-18",
                                "pg2")
                        .withSidesSwitched(Samples.YAML, Lsn.ZERO, "switched"));

        int exit = console.run("major-upgrade", step);

        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .contains("no switchback to PostgreSQL 15", "major-upgrade finish");
        assertThat(order().state()).isEqualTo(State.EXCHANGED);
    }
}

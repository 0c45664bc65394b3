package io.pgbaton.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress.Step;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.upgrade.InactiveSideStatus;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UpgradeStatusCommandTest {

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void anUpgrade() {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW))
                .put(Key.majorUpgrade("orders"), Samples.upgrade());
    }

    @Test
    void shouldReportThatTheSidesCanBeSwitched() {
        // Given
        console.sides =
                new InactiveSideStatus(
                        3L << 20,
                        List.of("pg1-18", "pg2-18", "pg3-18"),
                        List.of(),
                        new InactiveSideStatus.Compared(215, 211));

        // When
        int exit = console.run("major-upgrade", "status");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .isEqualTo(
                        """
                        cluster orders: PostgreSQL 17 is active, and 18 replicates from it; run pgbaton major-upgrade switchover to activate the new version
                        lag         3 MB
                        same rows   in 211 of 215 tables
                        switchover  can be run now

                        NODE    COPIED  STATE
                        pg1-18       -  replicates from pg3-18
                        pg2-18       -  replicates from pg3-18
                        pg3-18       -  replicates from pg2
                        """);
    }

    @Test
    void shouldShowTheProgressOfEachCopyWhileThePrimaryDoesNotRespond() {
        // Given
        console.store
                .put(
                        Key.majorUpgrade("orders"),
                        Samples.upgrade().withState(State.BUILDING, "pg3-18 copies pg3"))
                .put(Key.upgraded("orders", "pg3-18"), copying("pg3-18", "u1"))
                .put(Key.upgraded("orders", "pg1-18"), copying("pg1-18", "an earlier one"));
        console.sides =
                new InactiveSideStatus(null, List.of(), List.of("pg2 cannot be asked: refused"));

        // When
        int exit = console.run("major-upgrade", "status");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .startsWith(
                        "cluster orders: PostgreSQL 17 is active, and the servers for 18 are being created; pg3-18 copies")
                .contains("switchover  cannot be run now: pg2 cannot be asked: refused")
                .contains("pg3-18    43 %  copies pg3")
                .contains("pg1-18       -  has not started")
                .doesNotContain("\nlag ");
    }

    @Test
    void shouldNotRepeatWhatEachNodeReports() {
        // Given
        String problem = "tries again: pg2 does not answer";
        building("pg3-18 copies pg3");
        for (String node : List.of("pg1-18", "pg2-18", "pg3-18")) {
            console.store.put(Key.upgraded("orders", node), copying(node, "u1"));
        }

        // When
        console.run("major-upgrade", "status");
        building(problem);
        console.run("major-upgrade", "status");

        // Then
        assertThat(console.out())
                .startsWith(
                        "cluster orders: PostgreSQL 17 is active, and the servers for 18 are being created\n")
                .contains(
                        "the servers for 18 are being created; retrying after an error: pg2 does not answer");
    }

    private void building(String answer) {
        console.store.put(
                Key.majorUpgrade("orders"), Samples.upgrade().withState(State.BUILDING, answer));
    }

    @Test
    void shouldPrintOneDocument() {
        // Given
        console.sides =
                new InactiveSideStatus(512L, List.of("pg3-18"), List.of("pg1-18 does not follow"));

        // When
        console.run("major-upgrade", "status", "--json");

        // Then
        assertThat(console.out())
                .startsWith("{")
                .contains("\"behind\" : 512", "\"step\" : \"switchover\"", "\"possible\" : false")
                .contains("\"against\" : [ \"pg1-18 does not follow\" ]")
                .contains("\"doing\" : \"is not confirmed to replicate from pg3-18\"");
    }

    private static UpgradeProgress copying(String node, String order) {
        return new UpgradeProgress(
                node, order, Step.WORKING, null, "copies pg3", 43, CommandConsole.NOW);
    }
}

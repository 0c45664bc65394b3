package io.pgbaton.lab.patroni;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.spec.ClusterSpec.Engine;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.migration.Migration.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the migration between Patroni and pgbaton with real agents. Every test begins and ends
 * under Patroni.
 */
@SuppressWarnings("NullAway.Init")
@Tag("long-patroni")
class MigrationIT {

    private static MigrationLab cluster;
    private static Lab lab;

    @BeforeAll
    static void start() {
        cluster = new MigrationLab();
        lab = cluster.lab;
        LabAdoption.adopt(lab, "0s");
        lab.settle(Duration.ofSeconds(15));
        cluster.commands.awaitReplication(1);
        cluster.commands.fromPatroni();
        cluster.commands.awaitReplication(2);
        cluster.commands.toPatroni();
    }

    @AfterAll
    static void end() {
        lab.close();
    }

    @AfterEach
    void assertThatPatroniHasAHealthyCluster() {
        assertThat(cluster.awaitMigration(Migration::finished).phase()).isEqualTo(Phase.PATRONI);
        cluster.commands.awaitReplication(1);
        assertThat(
                        cluster.onAllNodes(
                                "select count(*) from pg_file_settings where name = 'synchronous_standby_names' and sourcefile like '%auto.conf'"))
                .containsOnly("0");
        cluster.await(
                "the alerts to end",
                () ->
                        cluster.alert("migration-unfinished")
                                .or(() -> cluster.alert("patroni-running"))
                                .isEmpty());
        LabAdoption.reapply(lab, text -> text);
    }

    @Test
    void shouldFailOverUnderEachManagerAfterAMigration() {
        // Given
        LabAdoption.cli(lab, "switchover");
        cluster.commands.awaitReplication(1);

        // When, Then
        cluster.withoutDisruption(cluster.commands::fromPatroni);
        assertThat(
                        cluster.onAllNodes(
                                "select count(*) from pg_replication_slots where slot_name !~ '^pgbaton_'"))
                .containsOnly("0");
        cluster.commands.awaitReplication(2);
        lab.restart(cluster.failOver());
        cluster.commands.awaitReplication(2);
        cluster.withoutDisruption(cluster.commands::toPatroni);
        lab.start(cluster.failOver());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "passFile: /|passFile: /missing/|cannot log in",
                "name: pg2|name: db2|exactly Patroni's members",
                "name: rw|name: other|spec.pools differs"
            })
    void shouldReportAMistakeInTheDryRun(String right, String wrong, String message)
            throws IOException {
        // Given
        Path file = LabClusterFile.writeForMigration(lab);
        Files.writeString(file, Files.readString(file).replace(right, wrong));

        // When, Then
        assertThatThrownBy(() ->
                        LabAdoption.cli(
                                lab, "migrate", "from-patroni", "--dry-run", "-f", file.toString()))
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        failure -> assertThat(failure.advice()).contains(message));
        assertThat(cluster.patroniKey("get", "config")).doesNotContain("pause");
    }

    @Test
    void I17_shouldKeepRestartedAgentsFromPromoting() {
        // Given
        cluster.commands.fromPatroni();
        cluster.commands.awaitReplication(2);
        cluster.patroniKey("del", "leader");
        cluster.await(
                "the guard to be restored", () -> !cluster.patroniKey("get", "leader").isBlank());
        String standby = cluster.topology().rule().voters().first();
        int logged = cluster.log(standby).length();

        // When
        cluster.withoutDisruption(() -> {
            lab.nodes().forEach(node -> cluster.agents.start(node.name()));
            cluster.awaitAlert("patroni-running", "Patroni is running on");
            cluster.patroniKey("put", "failover", Json.write(Map.of("member", standby)));
            cluster.await(
                    "the agent to try to become the leader",
                    () ->
                            cluster.log(standby)
                                    .substring(logged)
                                    .contains("Could not take out TTL lock"));
        });

        // Then
        assertThat(
                        cluster.onAllNodes(
                                "select not pg_is_in_recovery() or current_setting('primary_slot_name') ~ '^pgbaton_'"))
                .containsOnly("t");
        lab.restart(cluster.failOver());
        cluster.commands.awaitReplication(2);
        cluster.withoutDisruption(cluster.commands::toPatroni);
    }

    @Test
    void shouldPrintInstructionsAndVerifyThatTheyWereFollowed() {
        // Given
        cluster.withoutAgentCommands();

        // When, Then
        cluster.withoutDisruption(() -> {
            cluster.request(Engine.STREAMING);
            cluster.awaitMigration(now -> now.status().contains("systemctl mask"));
            cluster.agents.stop("pg1");
            cluster.agents.stop("pg2");
            assertThat(
                            cluster.awaitMigration(now ->
                                            now.status().startsWith("stop Patroni on pg3, in"))
                                    .phase())
                    .isEqualTo(Phase.GUARDED);
            cluster.agents.stop("pg3");
            cluster.awaitMigration(Migration::finished);
            cluster.request(Engine.PATRONI);
            assertThat(
                            cluster.awaitMigration(now -> now.status().contains("systemctl start"))
                                    .phase())
                    .isEqualTo(Phase.PGBATON);
            lab.nodes().forEach(node -> cluster.agents.start(node.name()));
            cluster.awaitMigration(Migration::finished);
        });
    }

    @Test
    void shouldNameTheCommandThatRestoresWritesWhenThePrimaryDiesUnderTheGuard() {
        // Given
        cluster.withoutAgentCommands();
        String old = cluster.primary();
        cluster.request(Engine.STREAMING);
        cluster.awaitPhase(Phase.GUARDED);

        // When, Then
        cluster.withoutLoss(() -> {
            lab.kill(old);
            cluster.awaitAlert(
                    "migration-unfinished", "To restore writes, run: pgbaton migrate to-patroni");
            assertThat(cluster.writable()).isEmpty();
            cluster.request(Engine.PATRONI);
        });
        lab.start(old);
    }

    @Test
    void shouldLoseNothingWhenThePrimaryDiesOnTheWayBack() {
        // Given
        cluster.commands.fromPatroni();
        cluster.commands.awaitReplication(2);
        String old = cluster.primary();

        // When
        cluster.withoutLoss(() -> {
            cluster.request(Engine.PATRONI);
            cluster.awaitPhase(Phase.GUARDED);
            lab.kill(old);
        });

        // Then
        assertThat(cluster.primary()).isNotEqualTo(old);
        lab.start(old);
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "GUARDED"})
    void shouldBeUndoneAndResumedByTheNextDecider(Phase phase) {
        cluster.withoutDisruption(() -> {
            interrupt(Engine.STREAMING, phase, () -> cluster.request(Engine.PATRONI));
            interrupt(Engine.STREAMING, phase, () -> {});
            cluster.commands.awaitReplication(2);
            interrupt(Engine.PATRONI, phase, () -> {});
        });
    }

    private static void interrupt(Engine target, Phase phase, Runnable afterwards) {
        cluster.request(target);
        cluster.awaitPhase(phase);
        String decider = cluster.killDecider();
        afterwards.run();
        cluster.awaitMigration(Migration::finished);
        lab.start(decider);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"quorum|ANY 1 .pg.,pg..", "false|''"})
    void shouldReturnToPatronisSynchronousMode(String mode, String names) {
        // Given
        cluster.synchronousMode(mode, names);

        // When
        cluster.withoutDisruption(() -> {
            cluster.commands.fromPatroni();
            cluster.commands.awaitReplication(2);
            cluster.commands.toPatroni();
        });

        // Then
        cluster.await("Patroni's own setting", () -> cluster.standbyNames().matches(names));
        cluster.synchronousMode("true", "pg.");
    }
}

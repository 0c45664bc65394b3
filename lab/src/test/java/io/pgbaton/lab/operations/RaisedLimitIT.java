package io.pgbaton.lab.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import java.time.Duration;
import java.util.SortedSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a primary that is restarted with a higher limit than its standbys have, after a manual
 * {@code ALTER SYSTEM}.
 */
@Tag("long-maintenance")
class RaisedLimitIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension static final AdoptedLab CLUSTER = new AdoptedLab(LabBuilder::alertsSoon);

    private final Lab lab = CLUSTER.lab();

    @Test
    void T17_shouldRestartTheStandbysWithThePrimarysLimit() {
        // Given
        String primary = CLUSTER.topology().primary();

        // When
        restartPrimaryWith("max_locks_per_transaction = 80");

        // Then
        await().atMost(TIMEOUT)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() ->
                        assertThat(lab.nodes())
                                .map(node ->
                                        ControlQuery.value(node, "show max_locks_per_transaction"))
                                .containsOnly("80"));
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.assertWritesGoOn(load, primary);
        }
    }

    @Test
    void T17_shouldFailOverOnceThePausedStandbysAreRestarted() {
        // Given: the standbys stay paused, because pgbaton cannot restart them
        String old = CLUSTER.topology().primary();
        SortedSet<String> standbys = CLUSTER.topology().voters();
        LabAdoption.reapply(lab, yaml -> yaml.replace(lab.restartScript().section(), ""));
        restartPrimaryWith("max_connections = 120");
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(LabAdoption.cli(lab, "status"))
                                .contains(
                                        "an operator must first restart "
                                                + String.join(" and ", standbys),
                                        "do not resume replay")
                                .doesNotContain("pg_wal_replay_resume"));

        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);

            // When
            lab.kill(old);

            // Then
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(CLUSTER.etcd().get(Key.refusal(LabClusterFile.CLUSTER)))
                                    .hasValueSatisfying(refusal ->
                                            assertThat(standbys)
                                                    .map(refusal.nodes()::get)
                                                    .allSatisfy(why ->
                                                            assertThat(why)
                                                                    .contains(
                                                                            "do not resume replay"))));
            assertThat(standbys)
                    .map(node ->
                            ControlQuery.value(
                                    lab.node(node), "select pg_get_wal_replay_pause_state()"))
                    .containsOnly("paused");

            // When
            LabAdoption.reapply(lab, yaml -> yaml);

            // Then
            await().atMost(TIMEOUT).until(() -> !CLUSTER.topology().primary().equals(old));
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
        lab.restart(old);
        Health.await(lab);
    }

    private void restartPrimaryWith(String setting) {
        String primary = CLUSTER.topology().primary();
        lab.node(primary).asSuperuser("alter system set " + setting);
        LabAdoption.cli(lab, "hold", "--reason", "maintenance");
        Commands.run(lab.restartScript().path().toString(), primary);
        await().atMost(TIMEOUT).until(() -> CLUSTER.writable().contains(primary));
        Health.await(lab);
        LabAdoption.cli(lab, "release");
    }
}

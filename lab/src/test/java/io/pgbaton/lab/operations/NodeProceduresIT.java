package io.pgbaton.lab.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.fault.LostVolume;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the procedures of docs/operate/nodes.md on real servers while clients write. */
@Tag("long-maintenance")
class NodeProceduresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String PARAMETERS = "  parameters: { work_mem: 9MB }\n";

    @RegisterExtension static final AdoptedLab CLUSTER = new AdoptedLab();

    private final Lab lab = CLUSTER.lab();

    @Test
    void shouldRemoveAddAndReplaceANodeWithoutAFailedStatementAndFailOverAfterwards() {
        // Given
        String node = CLUSTER.topology().primary();
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);

            // When: the primary is removed, which includes the procedure for a standby
            LabAdoption.cli(lab, "switchover");
            Health.await(lab);
            LabAdoption.reapply(
                    lab, yaml -> yaml.replaceAll(" *- \\{ name: " + node + ",.*\n", ""));
            awaitVoter(node, false);
            lab.stop(node);

            // Then
            String primary = CLUSTER.topology().primary();
            assertThat(query(primary, "show synchronous_standby_names")).doesNotContain(node);
            awaitValue(
                    primary,
                    "select count(*) from pg_replication_slots where slot_name ~ '_" + node + "$'",
                    "0");
            CLUSTER.awaitWrites(load);

            // When: a node without data is added
            LostVolume.deleteData(lab, node);
            LabAdoption.reapply(lab, yaml -> yaml + PARAMETERS);
            start(node);

            // Then
            awaitVoter(node, true);
            awaitValue(node, "show work_mem", "9MB");
            Health.await(lab);

            // When: the node is replaced on the same host
            lab.stop(node);
            LostVolume.deleteData(lab, node);
            start(node);

            // Then
            Health.await(lab);
            awaitVoter(node, true);
            awaitValue(node, "show work_mem", "9MB");
            CLUSTER.awaitWrites(load);
            assertThat(load.report(System.nanoTime()).errors()).isEmpty();

            // When
            lab.kill(primary);

            // Then
            await().atMost(TIMEOUT).until(() -> !CLUSTER.topology().primary().equals(primary));
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
    }

    /** Starts the node through {@code pgbaton node prepare}, as its systemd unit does. */
    private void start(String node) {
        Commands.run(lab.restartScript().path().toString(), node);
    }

    private static void awaitVoter(String node, boolean voter) {
        await().atMost(TIMEOUT)
                .until(() -> {
                    Topology topology = CLUSTER.topology();
                    return topology.pending() == null
                            && topology.rule().voters().contains(node) == voter;
                });
    }

    private void awaitValue(String node, String sql, String value) {
        await().atMost(TIMEOUT)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> assertThat(query(node, sql)).as(sql).isEqualTo(value));
    }

    private String query(String node, String sql) {
        return ControlQuery.value(lab.node(node), sql);
    }
}

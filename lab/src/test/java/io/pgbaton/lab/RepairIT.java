package io.pgbaton.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.server.PostgresServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that the faults left behind by a failed test are repaired before the next test. */
@Tag("long-lab")
class RepairIT {

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    @Test
    void shouldRepairLeftoverFaults() {
        // Given
        Lab lab = ADOPTED.lab();
        String primary = ADOPTED.topology().primary();
        List<String> standbys =
                lab.nodes().stream()
                        .map(PostgresServer::name)
                        .filter(node -> !node.equals(primary))
                        .toList();
        LabAdoption.cli(lab, "hold", "--reason", "a test that failed");
        lab.kill("coordinator-2");
        lab.kill("etcd2");
        lab.freeze("monitor-b");
        lab.cutBetween(standbys.getFirst(), primary);
        lab.kill(primary);

        // When
        new Repair(lab).repairAll();

        // Then
        Health.await(lab);
        assertThat(lab.hosts()).allMatch(host -> lab.state(host) == HostState.UP);
        assertThat(ADOPTED.writable()).hasSize(1);
        assertThat(ADOPTED.etcd().get(Key.hold(LabClusterFile.CLUSTER))).isEmpty();
    }
}

package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.KnownServers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LocalTopologiesTest {

    private static final ClusterSpec SPEC = ClusterFiles.orders(4, "pg%d", "db%d", "");
    private static final Topology TOPOLOGY =
            new Topology(
                    Epoch.FIRST,
                    "pg1",
                    new QuorumRule(Epoch.FIRST, "pg1", new TreeSet<>(List.of("pg2")), 1),
                    null,
                    1,
                    Instant.EPOCH,
                    "adopted");
    private static final Identities IDENTITIES =
            new Identities("7", Map.of("pg2", identity(2), "pg3", identity(3)))
                    .withRoute("pg1", "pg2", "192.168.0.2");

    @Test
    void I16_shouldRecordNumericAddressesAndNoSocketForAnUnidentifiedNode() {
        // When
        LocalTopology stored = of(SPEC, false);

        // Then
        assertThat(stored.obstacle()).isNull();
        assertThat(stored.nodes().values())
                .map(LocalTopology.Address::socket)
                .containsExactly("", "10.0.0.2 5432", "10.0.0.3 5432", "");
        assertThat(stored.nodes().values())
                .map(address -> address.conninfo().split(" ", 2)[0])
                .containsExactly(
                        "host='db1'",
                        "hostaddr='192.168.0.2'",
                        "hostaddr='10.0.0.3'",
                        "host='db4'");
    }

    @Test
    void shouldMakeTheNodesWaitDuringAMajorUpgradeAndWithTwoSites() {
        // When, Then
        assertThat(of(SPEC, true).obstacle()).contains("major upgrade");
        assertThat(of(ClusterFiles.atSite("a", ""), false).obstacle()).contains("two sites");
    }

    private static LocalTopology of(ClusterSpec spec, boolean upgrading) {
        return LocalTopologies.of(
                TOPOLOGY, new KnownServers(spec, IDENTITIES, TOPOLOGY), upgrading);
    }

    private static NodeIdentity identity(int node) {
        String address = "10.0.0." + node;
        return new NodeIdentity(
                "db" + node,
                5432,
                new ServerInstance(node, address + " 5432", address, ""),
                "declared",
                Instant.EPOCH);
    }
}

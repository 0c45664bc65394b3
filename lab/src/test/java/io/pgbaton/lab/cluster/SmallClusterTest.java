package io.pgbaton.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.PostgresServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmallClusterTest {

    private @TempDir Path directory;

    @Test
    void shouldHaveAValidClusterFile() {
        // Given
        RunFolder run = new RunFolder(directory);
        SmallCluster cluster = SmallCluster.of(30, run);

        // When
        ClusterSpec spec =
                ClusterSpecReader.read(
                        LabClusterFile.streaming(
                                run, cluster.name(), cluster.nodes(), _ -> "eu-west", "0s", ""),
                        "cluster-30.yaml");

        // Then
        assertThat(spec.name()).isEqualTo("cluster-30");
        assertThat(spec.nodes())
                .extracting(ClusterSpec.Node::endpoint)
                .containsExactly("127.0.30.11:5432", "127.0.30.12:5432", "127.0.30.13:5432");
        assertThat(spec.pools()).isEmpty();
    }

    /**
     * Node names must be unique, because all clusters share one run directory. The lab's main
     * cluster uses pg1 to pg4.
     */
    @Test
    void shouldHaveNodeNamesThatAreUniqueAcrossClusters() {
        // When
        RunFolder run = new RunFolder(directory);

        // Then
        assertThat(SmallCluster.of(2, run).nodes())
                .extracting(PostgresServer::name)
                .containsExactly("cluster-2-pg1", "cluster-2-pg2", "cluster-2-pg3");
    }
}

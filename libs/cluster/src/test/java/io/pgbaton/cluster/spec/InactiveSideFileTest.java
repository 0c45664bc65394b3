package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InactiveSideFileTest {

    private static final String OLD =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: streaming
              # they stand in the basement
              nodes:
                - { name: pg1, host: 10.0.0.1 }
                - { name: pg2, host: 10.0.0.2 }
              credentials:
                control: { user: pgbaton, passwordFile: /run/c }
                monitor: { user: monitor, passwordFile: /run/m }
                replication: { user: repl, passFile: /run/r }
            """;

    private static final String NEW = new UpgradeClusterFile(17, 18).file(OLD);

    @Test
    void shouldStayUnchangedIfTheFilesDifferOnlyInTheirSide() {
        assertThat(InactiveSideFile.withSharedSections(OLD, NEW)).isEqualTo(OLD);
        assertThat(InactiveSideFile.withSharedSections(NEW, OLD)).isEqualTo(NEW);
    }

    @Test
    void shouldCopyChangesFromTheCurrentFileAndKeepItsOwnNodes() {
        // Given
        String changed = NEW + "  reads: { maxLag: 3s }\n";

        // When
        ClusterSpec renewed =
                ClusterSpecReader.readStored(InactiveSideFile.withSharedSections(OLD, changed));

        // Then
        assertThat(renewed.reads()).isEqualTo(ClusterSpecReader.readStored(changed).reads());
        assertThat(renewed.nodes()).isEqualTo(ClusterSpecReader.readStored(OLD).nodes());
    }
}

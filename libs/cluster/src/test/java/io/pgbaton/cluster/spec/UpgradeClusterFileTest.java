package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradeClusterFileTest {

    private static final String FILE =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: streaming
              nodes:  # three of them
                - { name: pg1, host: 10.0.0.1, port: 5432, region: eu-west }
                - { name: pg2, host: 10.0.0.2, region: eu-17 }
              credentials:
                control: { user: pgbaton, passwordFile: /run/c }
                monitor: { user: monitor, passwordFile: /run/m }
                replication: { user: repl, passFile: /run/r }
              restart: { command: [ssh, "root@{host}", systemctl, restart, postgresql@17-main, "10.0.17.17"], timeout: 60s }
            """;

    @Test
    void shouldUseTheNextPortOtherNamesAndAnotherRestartCommand() {
        // When
        ClusterSpec other = ClusterSpecReader.readStored(new UpgradeClusterFile(17, 18).file(FILE));

        // Then
        assertThat(other.name()).isEqualTo("orders");
        assertThat(other.nodes())
                .extracting(ClusterSpec.Node::name, ClusterSpec.Node::host, ClusterSpec.Node::port)
                .containsExactly(
                        tuple("pg1-18", "10.0.0.1", 5433), tuple("pg2-18", "10.0.0.2", 5433));
        assertThat(String.valueOf(other.restart())).contains("postgresql@18-main", "10.0.17.17");
    }

    @Test
    void shouldReturnToTheOriginalPortAtTheNextUpgrade() {
        // When
        String next = new UpgradeClusterFile(17, 18).file(FILE);
        ClusterSpec last = ClusterSpecReader.readStored(new UpgradeClusterFile(18, 19).file(next));

        // Then
        assertThat(last.nodes())
                .extracting(ClusterSpec.Node::name, ClusterSpec.Node::port)
                .containsExactly(tuple("pg1-19", 5432), tuple("pg2-19", 5432));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    engine: pgbackrest, repository: /etc/p.conf              | /etc/p.conf       | orders-18
                    engine: pgbackrest, repository: /etc/p.conf, stanza: o-17 | /etc/p.conf       | o-18
                    engine: wal-g, repository: /etc/wal-g/orders.json        | /etc/wal-g/orders-18.json | orders
                    engine: wal-g, repository: /home/postgres/.walg.json     | /home/postgres/.walg-18.json | orders
                    engine: wal-g, repository: /etc/wal-g.d/orders           | /etc/wal-g.d/orders-18 | orders
                    """)
    void shouldUseASeparateLocationInTheBackupRepository(
            String section, String repository, String stanza) {
        // When
        String next = new UpgradeClusterFile(17, 18).file(FILE + "  backup: { " + section + " }\n");

        // Then
        Backup backup = Objects.requireNonNull(ClusterSpecReader.readStored(next).backup());
        assertThat(backup.repository()).hasToString(repository);
        assertThat(backup.stanza()).isEqualTo(stanza);
    }
}

package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConninfoTest {
    private static final ClusterSpec SPEC = ClusterFiles.orders("pg%d", "pg%d.example", "");
    private static final ClusterSpec.Replication OTHER =
            new ClusterSpec.Replication("other", Path.of("/it's a \\ file$1"), Map.of());

    @Test
    void I13_shouldChangeTheLoginAndKeepTheUpstream() {
        // Given
        String before = Conninfo.of(SPEC, "pg2", "pg1", (_, _) -> "10.0.0.1");

        // When
        String after = Conninfo.withLogin(before, OTHER);

        // Then
        assertThat(after)
                .startsWith(
                        "hostaddr='10.0.0.1' host='pg1.example' port=5432 user='other'"
                                + " passfile='/it\\'s a \\\\ file$1' application_name='pg2'");
        assertThat(Conninfo.withLogin(after, SPEC.credentials().replication())).isEqualTo(before);
    }

    @Test
    void shouldKeepAValueThatPgbatonDidNotWrite() {
        assertThat(Conninfo.withLogin("user=r host=pg1", OTHER)).isEqualTo("user=r host=pg1");
        assertThat(Conninfo.withLogin("", OTHER)).isEmpty();
    }

    @Test
    void shouldRecognizeAStoredValueWithOtherTimeouts() {
        // Given
        String current = Conninfo.of(SPEC, "pg2", "pg1");
        String earlier =
                current.replace(" options='--wal_sender_timeout=60s'", "")
                        .replace("=60000", "=3000");

        // Then
        assertThat(earlier).endsWith("dbname=postgres");
        assertThat(Conninfo.same(earlier, current)).isTrue();
        assertThat(Conninfo.same(earlier, Conninfo.of(SPEC, "pg2", "pg3"))).isFalse();
        assertThat(Conninfo.same(earlier + " options='--wal_sender_timeout=3s'", current)).isTrue();
        assertThat(Conninfo.same(current + " options='--wal_sender_timeout=3s'", current)).isTrue();
    }

    @Test
    void shouldKeepTheDeclaredServerOptionsBesideTheSenderTimeout() {
        // Given
        String yaml =
                ClusterFiles.text(2, "pg%d", "pg%d", "")
                        .replace("passFile:", "options: { options: \"-c a='b'\" }, passFile:");

        // When
        String conninfo = Conninfo.of(ClusterSpecReader.read(yaml, "cluster.yaml"), "pg2", "pg1");

        // Then
        assertThat(conninfo).endsWith(" options='--wal_sender_timeout=60s -c a=\\'b\\''");
    }
}

package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.List;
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
    void shouldUpdateTheTimeoutsOfAnEarlierRelease() {
        // Given
        ClusterSpec.Replication login = SPEC.credentials().replication();
        String current = Conninfo.of(SPEC, "pg2", "pg1");
        String earlier =
                current.replace(" options='--wal_sender_timeout=60s'", "")
                        .replace("=60000", "=3000");

        // Then
        assertThat(earlier).endsWith("dbname=postgres");
        assertThat(Conninfo.same(earlier, current)).isTrue();
        assertThat(Conninfo.same(earlier, Conninfo.of(SPEC, "pg2", "pg3"))).isFalse();
        assertThat(Conninfo.withTimeouts(earlier, login)).isEqualTo(current);
        assertThat(Conninfo.withTimeouts(current, login)).isEqualTo(current);
        for (String before : List.of(earlier, current)) {
            String ofRelease060 = before + " options='--wal_sender_timeout=3s'";
            assertThat(Conninfo.same(ofRelease060, current)).isTrue();
            assertThat(Conninfo.withTimeouts(ofRelease060, login)).isEqualTo(current);
        }
        assertThat(Conninfo.withTimeouts("", login)).isEmpty();
    }

    @Test
    void shouldKeepTheDeclaredServerOptionsBesideTheSenderTimeout() {
        // Given
        ClusterSpec.Replication login =
                new ClusterSpec.Replication("r", Path.of("/p"), Map.of("options", "-c a='b'"));

        // When
        String conninfo = Conninfo.withTimeouts("host=pg1 port=5432 user='r' passfile='/p'", login);

        // Then
        assertThat(conninfo).endsWith(" options='--wal_sender_timeout=60s -c a=\\'b\\''");
        assertThat(Conninfo.withTimeouts(conninfo, login)).isEqualTo(conninfo);
    }
}

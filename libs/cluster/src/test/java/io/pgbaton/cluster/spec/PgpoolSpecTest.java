package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests pools of type pgpool, and PgBouncer pools in front of them. */
class PgpoolSpecTest {

    private static final String CREDENTIALS =
            "databases: [orders], credentials: { user: pcp, passwordFile: /run/secrets/pcp }";
    private static final String PGPOOL =
            "{ name: pgpool, type: pgpool, admin: 10.0.1.22:9898, " + CREDENTIALS + " }";
    private static final String PGBOUNCER =
            "{ name: rw, type: pgbouncer, admin: '10.0.1.21:6432', fragment: /etc/p.ini, via: pgpool, "
                    + CREDENTIALS
                    + " }";

    @Test
    void shouldReadAPgpoolWithPgBouncerInFrontOfIt() {
        // When
        ClusterSpec spec = ClusterSpecReader.read(pools(PGBOUNCER, PGPOOL), "cluster.yaml");

        // Then
        assertThat(spec.pool("pgpool"))
                .contains(
                        new ClusterSpec.Pool(
                                "pgpool",
                                ClusterSpec.PoolType.PGPOOL,
                                "10.0.1.22:9898",
                                List.of("orders"),
                                ClusterSpec.Route.PRIMARY,
                                null,
                                new ClusterSpec.Role("pcp", Path.of("/run/secrets/pcp")),
                                null,
                                9999));
        assertThat(spec.pool("rw").orElseThrow().via()).isEqualTo("pgpool");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "via: pgpool | via: pgpol | spec.pools[0].via: there is no pool pgpol; did you mean pgpool?",
                "via: pgpool | via: lb | there is no pool lb; declare that pool too",
                "via: pgpool | via: rw | spec.pools[0].via: rw is not a pgpool pool",
                "type: pgpool | type: pgpool, via: rw | pgpool routes directly to the nodes; remove the key",
                "type: pgpool | type: pgpool, fragment: /etc/p.ini | applies only to pgbouncer pools",
                "type: pgbouncer | type: pgbouncer, port: 6432 | spec.pools[0].port: unknown key",
                "22:9898 | 22:9999 | 10.0.1.22:9999 is pgpool's address for clients; use its PCP port",
                "10.0.1.22:9898 | 127.0.0.11:9898, port: 5432 | 127.0.0.11:5432 is the address of a PostgreSQL node",
            })
    void shouldRefuse(String written, String changed, String reason) {
        // Given
        String yaml = pools(PGBOUNCER, PGPOOL).replace(written, changed);

        // When / Then
        assertThatThrownBy(() -> ClusterSpecReader.read(yaml, "cluster.yaml"))
                .isInstanceOf(InvalidSpec.class)
                .hasMessageContaining(reason);
    }

    /** A later version may have stored a file with a new pool type. */
    @Test
    void shouldSkipAPoolInFrontOfAPoolOfAnUnknownType() {
        // Given
        String yaml = pools(PGBOUNCER, PGPOOL.replace("type: pgpool", "type: later"));

        // When
        ClusterSpec spec = ClusterSpecReader.readStored(yaml);

        // Then
        assertThat(spec.pools()).isEmpty();
    }

    private static String pools(String... pools) {
        return MinimalFile.with("pools: [ " + String.join(", ", pools) + " ]");
    }
}

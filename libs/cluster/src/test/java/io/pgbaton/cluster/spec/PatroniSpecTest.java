package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PatroniSpecTest {

    private static final String MINIMAL =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: patroni
              credentials: { monitor: { user: m, passwordFile: /run/m } }
            """;

    @Test
    void shouldFindPatronisKeysByTheClustersName() {
        // When
        ClusterSpec spec = ClusterSpecReader.read(MINIMAL, "cluster.yaml");

        // Then
        assertThat(spec.patroni()).isEqualTo(new Patroni("orders", "/service"));
        assertThat(spec.nodes()).isEmpty();
    }

    @Test
    void shouldReadTheKeyLocationAndTheApiCredentials() {
        // Given
        String yaml =
                MINIMAL
                        + """
                          patroni:
                            scope: Orders_17
                            namespace: /db/
                            api: { user: admin, passwordFile: /run/api }
                            authority: /run/authority.pem
                            certificate: /run/own.pem
                            key: /run/own.key
                        """;

        // When, Then
        assertThat(ClusterSpecReader.read(yaml, "cluster.yaml").patroni())
                .isEqualTo(
                        new Patroni(
                                "Orders_17",
                                "/db/",
                                new ClusterSpec.Role("admin", Path.of("/run/api")),
                                Path.of("/run/authority.pem"),
                                Path.of("/run/own.pem"),
                                Path.of("/run/own.key"),
                                null,
                                null));
    }

    @Test
    void shouldExplainWhereToConfigureSettingsThatPatroniOwns() {
        // Given
        String yaml = MINIMAL + "  nodes: []\n  durability: { synchronousStandbys: 1 }\n";

        // When, Then
        assertThatThrownBy(() -> ClusterSpecReader.read(yaml, "cluster.yaml"))
                .isInstanceOf(InvalidSpec.class)
                .hasMessage(
                        """
                        cluster.yaml:7: spec.nodes: does not apply to engine: patroni; pgbaton reads the members from Patroni's etcd keys; remove the list
                        cluster.yaml:8: spec.durability: does not apply to engine: patroni; set synchronous_mode with patronictl edit-config instead\
                        """);
    }
}

package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks the effect of the optional fields on a new cluster of PostgreSQL 18. {@link OperatorTest}
 * runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorSettingsTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();

    @BeforeAll
    static void createNamespace() {
        ResourceCluster.createNamespaces("shop");
        SHOP.run("create", "serviceaccount", "database");
        SHOP.run("create", "priorityclass", "databases", "--value=1000");
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop");
        SHOP.run("delete", "priorityclass", "databases");
    }

    @Test
    @Order(1)
    void shouldNameAVersionThatTheImageLacksAndStartOnceItIsThere() {
        // Given
        ORDERS.create(
                "postgres: 18",
                "nodes: 2",
                "serviceAccountName: database",
                "priorityClassName: databases",
                "podLabels: { team: shop }",
                "podAnnotations: { example.com/owner: ann }",
                "affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: NotIn, values: [node-1] }] }] } } }");
        ORDERS.awaitCondition("Configured", "False WrongVersion");

        // When
        ORDERS.edit("imageTag: versions");
        ORDERS.awaitSettled();

        // Then
        assertThat(ORDERS.sql("select current_setting('server_version_num')::int / 10000"))
                .containsExactly("18");
        assertThat(SHOP.list("pods", ORDERS.selector()))
                .hasSize(3)
                .allSatisfy(pod -> {
                    assertThat(pod.at("/metadata/labels/team").asText()).isEqualTo("shop");
                    assertThat(pod.at("/metadata/annotations/example.com~1owner").asText())
                            .isEqualTo("ann");
                    assertThat(pod.at("/spec/serviceAccountName").asText()).isEqualTo("database");
                    assertThat(pod.at("/spec/priority").asInt()).isEqualTo(1000);
                    assertThat(pod.at("/spec/nodeName").asText()).isIn("node-2", "node-3");
                });
    }

    @Test
    @Order(2)
    void shouldChangeRolesPoolsAndServicesWithoutARestart() {
        // Given
        Map<String, String> pods = ORDERS.podUids();

        // When
        ORDERS.edit(
                "roles: [{ name: deploy, createdb: true, createrole: true, replication: true }],"
                        + " pgbouncer: { poolMode: session, poolSize: 7, maxClientConnections: 50, maxDatabaseConnections: 9 },"
                        + " services: { readWrite: { type: NodePort, annotations: { example.com/tier: gold } }, readOnly: { type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8] } }");

        // Then
        ResourceCluster.await(
                "the role's attributes",
                () ->
                        ORDERS.sql(
                                        "select rolcreatedb, rolcreaterole, rolreplication, rolsuper from pg_roles where rolname = 'deploy'")
                                .equals(List.of("t|t|t|f")));
        ResourceCluster.await(
                "PgBouncer's settings",
                () ->
                        ORDERS.poolSettings()
                                .containsAll(
                                        List.of(
                                                "pool_mode|session",
                                                "default_pool_size|7",
                                                "max_client_conn|50",
                                                "max_db_connections|9")));
        assertThat(
                        SHOP.run(
                                "get",
                                "service",
                                "orders-ro",
                                "--output=jsonpath={.spec.type} {.spec.loadBalancerSourceRanges[0]}"))
                .isEqualTo("LoadBalancer 10.0.0.0/8");
        String address =
                SHOP.run("get", "pod", "orders-pool-0", "--output=jsonpath={.status.hostIP}");
        String port =
                SHOP.run(
                        "get",
                        "service",
                        "orders-rw",
                        "--output=jsonpath={.spec.ports[0].nodePort}");
        assertThat(
                        ORDERS.psql(
                                ORDERS.primary(),
                                "host=%s port=%s dbname=app user=app password=%s"
                                        .formatted(address, port, ORDERS.secret("app", "password")),
                                "select current_user"))
                .containsExactly("app");
        ORDERS.awaitSettled();
        assertThat(ORDERS.podUids()).isEqualTo(pods);
    }

    @Test
    @Order(3)
    void shouldReturnToTheDefaultsWhenTheFieldsAreRemoved() {
        // When
        ORDERS.edit("pgbouncer: null, services: null");

        // Then
        ResourceCluster.await(
                "PgBouncer's defaults",
                () -> ORDERS.poolSettings().contains("pool_mode|transaction"));
        assertThat(
                        SHOP.run(
                                "get",
                                "service",
                                "orders-rw",
                                "orders-ro",
                                "--output=jsonpath={.items[*].spec.type}"))
                .isEqualTo("ClusterIP ClusterIP");
        assertThat(
                        SHOP.run(
                                "get",
                                "service",
                                "orders-rw",
                                "--output=jsonpath={.metadata.annotations}"))
                .doesNotContain("gold");
    }
}

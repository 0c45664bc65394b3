package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ResourceCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.cluster.store.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the operator and the chart in an {@link OperatorLab}. The logs are in
 * lab/target/api-server.
 */
@TestClassOrder(ClassOrderer.ClassName.class)
@Tag("long-operator")
class OperatorApiIT extends OperatorApiFixture {

    private static final String KINDS =
            "statefulsets,services,configmaps,secrets,poddisruptionbudgets,rolebindings,networkpolicies";

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(
                Files.exists(ApiServer.PROGRAMS) && Files.exists(Path.of("/usr/bin/helm")),
                "Kubernetes or helm is not installed");
        LAB.start();
        ChartRelease.createNamespace(ORDERS.kubectl());
        ORDERS.kubectl().run("apply", "--filename=../k8s/orders.yaml");
        awaitRunning(ORDERS);
    }

    @AfterAll
    static void stop() {
        LAB.close();
    }

    @Test
    @Order(1)
    void shouldCreateTheObjectsOfTheManualsExample() throws IOException {
        GoldenObjects.assertMatch("orders.yaml", ORDERS.kubectl().list(KINDS, ORDERS.selector()));
        assertThat(ORDERS.secret("postgres-setup", "parameters.sql"))
                .contains("\"max_connections\" = '200'");
        assertThat(ORDERS.secret("app", "direct-uri"))
                .endsWith("@orders-primary.shop.svc:5432/orders?sslmode=require");
        assertThat(ORDERS.condition("Progressing")).startsWith("True Creating");
    }

    @ParameterizedTest
    @Order(2)
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    database: other                          | cannot be renamed
                    database: postgres                       | this name is reserved
                    databases: [{ name: pgbouncer }]         | this name is reserved
                    storage: { storageClassName: fast }      | storage class cannot be changed
                    resources: { memory: 511Mi }             | at least 512Mi
                    restore: { cluster: old }                | restore.secret is required
                    postgres: 14                             | Unsupported value
                    nodes: 1                                 | greater than or equal to 2
                    """)
    void shouldRejectInTheApiServer(String edit, String message) {
        assertThatThrownBy(() -> ORDERS.edit(edit)).hasMessageContaining(message);
    }

    @Test
    @Order(3)
    void shouldRefuseEditsThatCannotComplete() {
        // Given
        LAB.adopt(ORDERS, "orders-0");
        awaitPrimary(ORDERS, "orders-0");

        // When, Then
        ORDERS.edit("parameters: { max_connections: 300, max_worker_processes: 4 }");
        ORDERS.awaitCondition(
                "Accepted",
                "False LimitsConflict: spec.parameters raises max_connections and lowers");
        ORDERS.edit("parameters: { max_connections: 200, max_worker_processes: null }");
        assertRefused("wal_level", "minimal", "InvalidSpec: spec.parameters.wal_level");
        assertRefused("shared_buffers", "1GB", "InvalidSpec: spec.parameters.shared_buffers");
        assertRefused("primary_conninfo", "x", "InvalidSpec: spec.parameters.primary_conninfo");
        assertThat(ORDERS.kubectl().run("get", "events", "--field-selector=type=Warning"))
                .contains("LimitsConflict");
    }

    @Test
    @Order(4)
    void shouldAddTheObjectsForBackups() throws IOException {
        // Given
        ORDERS.edit("backup: { secret: s3, drills: '0 4 * * 0' }");
        ORDERS.awaitCondition("Accepted", "False SecretMissing");

        // When
        ORDERS.apply(
                """
                apiVersion: v1
                kind: Secret
                metadata: { name: s3 }
                stringData: { endpoint: s3.example, bucket: backups, access-key-id: id, secret-access-key: key }
                """);
        ORDERS.awaitCondition("Accepted", "True");
        ORDERS.kubectl().run("delete", "pods", "--selector=" + NODES);

        // Then
        await("the scheduler", () -> !ORDERS.kubectl().list("deployments", "").isEmpty());
        GoldenObjects.assertMatch(
                "orders-backup.yaml",
                ORDERS
                        .kubectl()
                        .list("statefulsets,deployments,secrets", ORDERS.selector())
                        .stream()
                        .filter(object ->
                                name(object).matches("orders|.*(scheduler|repository|setup).*"))
                        .toList());
    }

    @Test
    @Order(5)
    void shouldRewriteOnlyWhatIsMissingAfterARestart() {
        // Given
        LAB.stopOperator();
        ORDERS.kubectl().run("delete", "statefulset", "orders-pool");
        List<String> before = versions();

        // When
        LAB.startOperator();

        // Then: the pools are applied last
        await("the pools", () -> ORDERS.kubectl().list("statefulsets", "").size() == 2);
        assertThat(versions()).isEqualTo(before);
    }

    @Test
    @Order(6)
    void shouldTurnOnTheResetOnceWhereTheEarlierDefaultWasStored() {
        // Given
        LAB.stopOperator();
        ORDERS.edit("pgbouncer: { resetAfterTransaction: false }");
        ORDERS.kubectl()
                .run(
                        "patch",
                        "configmap",
                        "orders-pgbouncer",
                        "--type=merge",
                        "--patch=data: { pgbouncer.ini: server_reset_query = DISCARD ALL }");

        // When
        LAB.startOperator();

        // Then
        await("the reset", () -> poolSettings().contains("server_reset_query_always = 1"));
        ORDERS.edit("pgbouncer: { resetAfterTransaction: false }");
        await("the user's choice", () -> !poolSettings().contains("server_reset_query"));
        ORDERS.edit("pgbouncer: null");
    }

    private static String poolSettings() {
        return ORDERS.kubectl()
                .run("get", "configmap", "orders-pgbouncer", "--output=jsonpath={.data}");
    }

    @Test
    @Order(7)
    void shouldLeaveTheObjectsOfOthersAlone() {
        // Given
        ResourceCluster clashing = new ResourceCluster(ORDERS.kubectl(), "orders-pool");

        // When
        clashing.create();

        // Then
        clashing.awaitCondition("Accepted", "False NameConflict: StatefulSet shop/orders-pool");
        clashing.delete();
        assertThat(ORDERS.kubectl().list("statefulsets", ORDERS.selector())).hasSize(2);
    }

    @Test
    @Order(8)
    void shouldNeverAllowANewDatabaseWhileAVolumeWithDataRemains() {
        // Given
        LAB.etcdctl("del", "--prefix", Key.clusterPrefix(ORDERS.id()));
        ORDERS.kubectl().run("delete", "pvc", "data-orders-0");
        ORDERS.kubectl().run("delete", "pod", "orders-0");
        ORDERS.edit("parameters: null, backup: null");
        ORDERS.awaitCondition("Accepted", "False StateLost");

        // When
        ORDERS.kubectl().run("annotate", "batoncluster", "orders", "pgbaton.io/recover=yes");
        ORDERS.awaitCondition("Accepted", "True");

        // Then
        assertThat(setupFiles()).containsExactly("databases.sql", "nodes");
        assertThat(
                        ORDERS.kubectl()
                                .list("pvc", "")
                                .getLast()
                                .at("/metadata/annotations")
                                .toString())
                .contains("Prune=false");
    }

    @Test
    @Order(9)
    void shouldKeepTheStateOfADeletedResourceUntilItsVolumesAreDeleted() {
        // Given
        LAB.adopt(ORDERS, "orders-1");
        String uri = ORDERS.secret("app", "uri");

        // When
        ORDERS.delete();
        ORDERS.create("database: orders");

        // Then
        awaitPrimary(ORDERS, "orders-1");
        assertThat(ORDERS.secret("app", "uri")).isEqualTo(uri);
        ORDERS.delete();
        ORDERS.kubectl().run("delete", "pvc,secret", "--selector=" + ORDERS.selector());
        ORDERS.create();
        awaitRunning(ORDERS);
        assertThat(ORDERS.primary()).isEmpty();
        assertThat(setupFiles()).containsExactly("databases.sql", "parameters.sql");
    }

    @Nested
    class Fields extends OperatorFieldsTest {}

    @Nested
    class Placement extends OperatorPlacementTest {}

    @Nested
    class Secrets extends OperatorSecretsTest {}

    private static void awaitRunning(ResourceCluster cluster) {
        await(
                "three ready nodes",
                () -> cluster.status().path("readyNodes").asText().equals("3/3"));
        cluster.awaitCondition("Accepted", "True");
    }

    private static void assertRefused(String parameter, String value, String refusal) {
        ORDERS.edit("parameters: { %s: %s }".formatted(parameter, value));
        ORDERS.awaitCondition("Accepted", "False " + refusal);
        ORDERS.edit("parameters: { %s: null }".formatted(parameter));
    }

    /** Returns the version of each object of the operator, ignoring changes of its status. */
    private static List<String> versions() {
        return Stream.concat(
                        ORDERS.kubectl().list(KINDS, ORDERS.selector()).stream(),
                        SYSTEM.list("secrets", "").stream())
                .filter(object ->
                        !(name(object).equals("orders-pool")
                                && object.path("kind").asText().equals("StatefulSet")))
                .map(object ->
                        name(object)
                                + "@"
                                + object.path("metadata")
                                        .path(
                                                object.path("metadata").has("generation")
                                                        ? "generation"
                                                        : "resourceVersion"))
                .toList();
    }
}

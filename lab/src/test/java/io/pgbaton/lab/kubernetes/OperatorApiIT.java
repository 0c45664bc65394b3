package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ResourceCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the operator and the chart in an {@link OperatorLab}. The logs are in
 * lab/target/api-server.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorApiIT {

    private static final String KINDS =
            "statefulsets,services,configmaps,secrets,poddisruptionbudgets,rolebindings,networkpolicies";
    private static final String NODES = "app.kubernetes.io/name=postgres";
    private static final OperatorLab LAB = new OperatorLab();
    private static final Kubectl SYSTEM = LAB.system();

    /** Each test continues with this cluster as the previous one left it. */
    private static ResourceCluster orders;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(
                Files.exists(ApiServer.PROGRAMS) && Files.exists(Path.of("/usr/bin/helm")),
                "Kubernetes or helm is not installed");
        LAB.start();
        orders = LAB.orders("shop");
        orders.kubectl().run("apply", "--filename=../k8s/orders.yaml");
        awaitRunning(orders);
    }

    @AfterAll
    static void stop() {
        LAB.close();
    }

    @Test
    @Order(1)
    void shouldCreateTheObjectsOfTheManualsExample() throws IOException {
        GoldenObjects.assertMatch("orders.yaml", orders.kubectl().list(KINDS, orders.selector()));
        assertThat(orders.secret("postgres-setup", "parameters.sql"))
                .contains("\"max_connections\" = '200'");
        assertThat(orders.secret("app", "direct-uri"))
                .endsWith("@orders-primary.shop.svc:5432/orders?sslmode=require");
        assertThat(orders.condition("Progressing")).startsWith("True Creating");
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
                    nodes: 1                                 | greater than or equal to 2
                    """)
    void shouldRejectInTheApiServer(String edit, String message) {
        assertThatThrownBy(() -> orders.edit(edit)).hasMessageContaining(message);
    }

    @Test
    @Order(3)
    void shouldRefuseEditsThatCannotComplete() {
        // Given
        LAB.adopt(orders, "orders-0");
        awaitPrimary(orders, "orders-0");

        // When, Then
        orders.edit("parameters: { max_connections: 300, max_worker_processes: 4 }");
 orders.awaitCondition("Accepted", "False LimitsConflict: spec.parameters raises max_connections and lowers");
 orders.edit("parameters: { max_connections: 200, max_worker_processes: null }");
        assertRefused("wal_level", "minimal", "InvalidSpec: spec.parameters.wal_level");
        assertRefused("shared_buffers", "1GB", "InvalidSpec: spec.parameters.shared_buffers");
        assertRefused("primary_conninfo", "x", "InvalidSpec: spec.parameters.primary_conninfo");
        assertThat(orders.kubectl().run("get", "events", "--field-selector=type=Warning"))
                .contains("LimitsConflict");
    }

    @Test
    @Order(4)
    void shouldAddTheObjectsForBackups() throws IOException {
        // Given
        orders.edit("backup: { secret: s3, drills: '0 4 * * 0' }");
        orders.awaitCondition("Accepted", "False SecretMissing");

        // When
        orders.apply(
                """
                apiVersion: v1
                kind: Secret
                metadata: { name: s3 }
                stringData: { endpoint: s3.example, bucket: backups, access-key-id: id, secret-access-key: key }
                """);
        orders.awaitCondition("Accepted", "True");
        orders.kubectl().run("delete", "pods", "--selector=" + NODES);

        // Then
        await("the scheduler", () -> !orders.kubectl().list("deployments", "").isEmpty());
        GoldenObjects.assertMatch(
                "orders-backup.yaml",
                orders
                        .kubectl()
                        .list("statefulsets,deployments,secrets", orders.selector())
                        .stream()
                        .filter(
                                object ->
                                        name(object)
                                                .matches("orders|.*(scheduler|repository|setup).*"))
                        .toList());
    }

    @Test
    @Order(5)
    void shouldRewriteOnlyWhatIsMissingAfterARestart() {
        // Given
        LAB.stopOperator();
        orders.kubectl().run("delete", "statefulset", "orders-pool");
        List<String> before = versions();

        // When
        LAB.startOperator();

        // Then: the pools are applied last
        await("the pools", () -> orders.kubectl().list("statefulsets", "").size() == 2);
        assertThat(versions()).isEqualTo(before);
    }

    @Test
    @Order(6)
    void shouldLeaveTheObjectsOfOthersAlone() {
        // Given
        ResourceCluster clashing = new ResourceCluster(orders.kubectl(), "orders-pool");

        // When
        clashing.create();

        // Then
        clashing.awaitCondition("Accepted", "False NameConflict: StatefulSet shop/orders-pool");
        clashing.delete();
        assertThat(orders.kubectl().list("statefulsets", orders.selector())).hasSize(2);
    }

    @Test
    @Order(7)
    void shouldNeverAllowANewDatabaseWhileAVolumeWithDataRemains() {
        // Given
        LAB.etcdctl("del", "--prefix", Key.clusterPrefix(orders.id()));
        orders.kubectl().run("delete", "pvc", "data-orders-0");
        orders.kubectl().run("delete", "pod", "orders-0");
        orders.edit("parameters: null, backup: null");
        orders.awaitCondition("Accepted", "False StateLost");

        // When
        orders.kubectl().run("annotate", "batoncluster", "orders", "pgbaton.io/recover=yes");
        orders.awaitCondition("Accepted", "True");

        // Then
        assertThat(setupFiles()).containsExactly("databases.sql", "nodes");
        assertThat(
                        orders.kubectl()
                                .list("pvc", "")
                                .getLast()
                                .at("/metadata/annotations")
                                .toString())
                .contains("Prune=false");
    }

    @Test
    @Order(8)
    void shouldKeepTheStateOfADeletedResourceUntilItsVolumesAreDeleted() {
        // Given
        LAB.adopt(orders, "orders-1");
        String uri = orders.secret("app", "uri");

        // When
        orders.delete();
        orders.create("database: orders");

        // Then
        awaitPrimary(orders, "orders-1");
        assertThat(orders.secret("app", "uri")).isEqualTo(uri);
        orders.delete();
        orders.kubectl().run("delete", "pvc,secret", "--selector=" + orders.selector());
        orders.create();
        awaitRunning(orders);
        assertThat(orders.primary()).isEmpty();
        assertThat(setupFiles()).containsExactly("databases.sql", "parameters.sql");
    }

    @Test
    @Order(9)
    void shouldSpreadThePodsAgainAfterEachDrain() {
        // Given
        LAB.adopt(orders, "orders-0");

        for (String host : List.of("host-1", "host-2", "host-3")) {
            // When
            drain(host);
            LAB.uncordon(host);

            // Then
            await(
                    "the control plane to be apart",
                    () ->
                            Stream.of("etcd", "health-monitor")
                                    .allMatch(one -> hosts(one).size() == 3));
            restartWhatTheOperatorAsksFor();
        }
        orders.awaitCondition("FailoverPossible", "Unknown NoForecast");
    }

    @Test
    @Order(10)
    void shouldSayWhatAFailoverLacksOnOneHostOrInOneZone() {
        // Given
        String host = hostOf("orders-0");
        String[] others =
                Stream.of("host-1", "host-2", "host-3")
                        .filter(one -> !one.equals(host))
                        .toArray(String[]::new);

        // When
        Stream.of(others).forEach(LAB::cordon);
        Stream.of(others).forEach(OperatorApiIT::drain);

        // Then
        await(
                "the shared host",
                () ->
                        orders.condition("FailoverPossible")
                                .matches(
                                        "False SharedHost: If the host "
                                                + host
                                                + " fails.* 0 of the 2 standbys.* 0 of 3 health-monitors, 0 of 3 etcd members, no failover-coordinator.*"));
        assertThat(orders.status().path("failover").asText()).isEqualTo("limited");
 assertThat(LAB.etcdctl("get", Key.clusterPrefix(orders.id()) + "placement")).contains("the host " + host);

        // When
        Stream.of("host-4", "host-5")
                .forEach(one -> LAB.addHost(one, host.replace("host", "zone")));
        restartWhatTheOperatorAsksFor();

        // Then
        orders.awaitCondition("FailoverPossible", "False SharedZone");

        // When
        Stream.of(others).forEach(LAB::uncordon);

        // Then
        await(
                "the control plane to be in three zones",
                () ->
                        Stream.of("etcd", "health-monitor")
                                .allMatch(one -> hosts(one).containsAll(List.of(others))));
    }

    @Test
    @Order(11)
    void shouldGiveAnEarlierClusterItsMemorySettingsWhenItsMemoryIsEdited() {
        // Given: the StatefulSet of a version without these settings, and other chart values
        LAB.stopOperator();
        orders.kubectl().run("set", "env", "statefulset/orders", "PGBATON_MEMORY_SETTINGS-");
        orders.kubectl().run("annotate", "statefulset/orders", "pgbaton.io/applied-");
        LAB.helm("--set=networkPolicies.enabled=false,namespaces={shop}");
        LAB.startOperator();

        // When
        orders.edit("resources: { cpu: 1 }");
        orders.awaitCondition("Accepted", "True");
        String before = orders.kubectl().run("get", "statefulset/orders", "--output=yaml");
        orders.edit("resources: { memory: 8Gi }");
        orders.awaitCondition("Accepted", "True");

        // Then
        assertThat(before).doesNotContain("shared_buffers");
        assertThat(orders.kubectl().run("get", "statefulset/orders", "--output=yaml"))
                .contains("shared_buffers = 2048MB");
        assertThat(orders.kubectl().list("networkpolicies", "")).isEmpty();
        await("a standby to be restarted first", () -> requestedRestart().equals("orders-1"));
    }

    @Test
    @Order(12)
    void shouldHaveNoPermissionsOutsideTheListedNamespaces() {
        // Given
        ResourceCluster outside = LAB.orders("other");

        // When
        outside.create();

        // Then
        outside.awaitCondition("Accepted", "False NamespaceNotAllowed");
        assertThat(
                        outside.kubectl()
                                .run(
                                        "auth",
                                        "can-i",
                                        "--list",
                                        "--as=system:serviceaccount:pgbaton-system:operator"))
                .contains("batonclusters")
                .doesNotContain("secrets", "statefulsets", "rolebindings");
        outside.delete();
    }

    @Test
    @Order(13)
    void shouldRestoreCertificatesAndSharedPasswordsEvenWhileAnEditIsRefused() {
        // Given
        String uri = orders.secret("app", "uri");
        String password = orders.secret("passwords", "pgbaton");
        List<String> secrets =
                orders.kubectl().list("secrets", orders.selector()).stream()
                        .map(OperatorApiIT::name)
                        .toList();
        orders.kubectl()
                .run(
                        "delete",
                        "secret",
                        "orders-postgres-tls",
                        "orders-pgbouncer-tls",
                        "orders-app",
                        "orders-postgres-setup");
        SYSTEM.run("delete", "secret", "pgbaton-control-passwords");

        // When
        orders.edit("parameters: { wal_level: minimal }");
        orders.awaitCondition("Accepted", "False InvalidSpec");

        // Then
        assertThat(orders.secret("postgres-tls", "ca.crt")).isEqualTo(LAB.secret("etcd", "ca.crt"));
        assertThat(LAB.secret("control-passwords", orders.id() + ".pgbaton")).isEqualTo(password);
        orders.edit("parameters: null");
        orders.awaitCondition("Accepted", "True");
        assertThat(orders.kubectl().list("secrets", orders.selector()))
                .map(OperatorApiIT::name)
                .isEqualTo(secrets);
        assertThat(orders.secret("app", "uri")).isEqualTo(uri);
    }

    @Test
    @Order(14)
    void shouldReplaceLostPasswordsOnRequestAndHandThemOutTogether() {
        // Given
        String old = orders.secret("passwords", "pgbaton");
        String uri = orders.secret("app", "uri");
        orders.kubectl().run("delete", "secret", "orders-passwords", "orders-app");
        orders.edit("parameters: { max_connections: 300, max_worker_processes: 4 }");
        orders.awaitCondition("Accepted", "False PasswordsMissing");

        // When: the edit is refused, so the primary cannot get the new passwords yet
        orders.kubectl().run("annotate", "batoncluster", "orders", "pgbaton.io/new-passwords=yes");
        orders.awaitCondition("Accepted", "False LimitsConflict");

        // Then
        assertThat(controlPasswords()).containsOnly(old);
        orders.edit("parameters: null");
        orders.awaitCondition("Accepted", "True");
        assertThat(controlPasswords())
                .containsOnly(orders.secret("passwords", "pgbaton"))
                .doesNotContain(old);
        assertThat(orders.secret("app", "uri")).isEqualTo(uri);
    }

    @Test
    @Order(15)
    void shouldReplaceALostAuthorityOnlyOnRequest() {
        // Given
        String authority = orders.secret("app", "ca.crt");
        String certificate = orders.secret("postgres-tls", "tls.crt");
        LAB.stopOperator();

        // When
        SYSTEM.run("delete", "secret", "pgbaton-authority", "pgbaton-token");
        LAB.startOperator();

        // Then
        orders.awaitCondition(
                "Accepted",
                "False AuthorityMissing: Secret pgbaton-system/pgbaton-authority is missing");
        awaitPrimary(orders, "orders-0");
        assertThat(List.of(orders.secret("app", "ca.crt"), LAB.secret("etcd", "ca.crt")))
                .containsOnly(authority);
        assertThat(SYSTEM.run("get", "events", "--field-selector=type=Warning"))
                .contains("TokenReplaced");

        // When
        SYSTEM.run("annotate", "deploy/operator", "pgbaton.io/authority=new");

        // Then
        orders.awaitCondition("Accepted", "True");
        assertThat(orders.secret("app", "ca.crt"))
                .endsWith(authority)
                .isNotEqualTo(authority)
                .isEqualTo(LAB.secret("etcd", "ca.crt"));
        assertThat(orders.secret("postgres-tls", "tls.crt")).isEqualTo(certificate);
    }

    @Test
    @Order(16)
    void shouldReportThatThePrimarysVolumeIsLost() {
        // Given
        LAB.stopKubelets();

        // When
        orders.kubectl().run("delete", "pvc", "data-orders-0");
        orders.kubectl().run("delete", "pod", "orders-0", "--force");

        // Then
        orders.awaitCondition("Configured", "False VolumeLost");
        assertThat(setupFiles()).contains("nodes");
    }

    /** Returns the control role's password as the cluster's pods and the coordinators have it. */
    private static List<String> controlPasswords() {
        return List.of(
                orders.secret("mounted-passwords", "pgbaton"),
                LAB.secret("control-passwords", orders.id() + ".pgbaton"));
    }

    private static void awaitRunning(ResourceCluster cluster) {
        await(
                "three ready nodes",
                () -> cluster.status().path("readyNodes").asText().equals("3/3"));
        cluster.awaitCondition("Accepted", "True");
    }

    private static void awaitPrimary(ResourceCluster cluster, String primary) {
        await(primary + " to be the primary", () -> cluster.primary().equals(primary));
    }

    private static void assertRefused(String parameter, String value, String refusal) {
        orders.edit("parameters: { %s: %s }".formatted(parameter, value));
        orders.awaitCondition("Accepted", "False " + refusal);
        orders.edit("parameters: { %s: null }".formatted(parameter));
    }

    /** Ignores the disruption budgets, because kubectl waits 5 s after each refusal. */
    private static void drain(String host) {
        LAB.cordon(host);
        SYSTEM.run("drain", host, "--disable-eviction", "--delete-emptydir-data");
    }

    /** Does the coordinator's part of each move, until the PostgreSQL pods are on three hosts. */
    private static void restartWhatTheOperatorAsksFor() {
        await(
                "the nodes to be apart",
                () -> {
                    String node = requestedRestart();
                    if (!node.isEmpty()) {
                        assertThat(node).isNotEqualTo("orders-0");
                        orders.kubectl().run("delete", "pod", node);
                        LAB.etcdctl("del", Key.restart(orders.id()).path());
                    }
                    return orders.kubectl().pods(NODES).stream()
                                    .filter(Kubectl.Pod::ready)
                                    .map(Kubectl.Pod::node)
                                    .distinct()
                                    .count()
                            == 3;
                });
    }

    /** Returns the node whose restart the operator has requested, or an empty string. */
    private static String requestedRestart() {
        String json = LAB.etcdctl("get", "--print-value-only", Key.restart(orders.id()).path());
        return json.isBlank() ? "" : Json.read(json, JsonNode.class).path("node").asText();
    }

    /** Returns the hosts of a component's ready pods in the control plane. */
    private static List<String> hosts(String component) {
        return SYSTEM.pods("app.kubernetes.io/name=" + component).stream()
                .filter(Kubectl.Pod::ready)
                .map(Kubectl.Pod::node)
                .distinct()
                .toList();
    }

    private static String hostOf(String node) {
        return orders.kubectl()
                .pods("statefulset.kubernetes.io/pod-name=" + node)
                .getFirst()
                .node();
    }

    private static List<String> setupFiles() {
        return orders.kubectl()
                .run(
                        "get",
                        "secret",
                        "orders-postgres-setup",
                        "--output=go-template={{range $key, $_ := .data}}{{println $key}}{{end}}")
                .lines()
                .toList();
    }

    /** Returns the version of each object of the operator, ignoring changes of its status. */
    private static List<String> versions() {
        return Stream.concat(
                        orders.kubectl().list(KINDS, orders.selector()).stream(),
                        SYSTEM.list("secrets", "").stream())
                .filter(
                        object ->
                                !(name(object).equals("orders-pool")
                                        && object.path("kind").asText().equals("StatefulSet")))
                .map(
                        object ->
                                name(object)
                                        + "@"
                                        + object.path("metadata")
                                                .path(
                                                        object.path("metadata").has("generation")
                                                                ? "generation"
                                                                : "resourceVersion"))
                .toList();
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}

package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ChartRelease.SYSTEM;
import static io.pgbaton.lab.kubernetes.Hosts.kube;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.store.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * Follows docs/kubernetes.md on three Kubernetes nodes: installs the chart, and creates, edits,
 * deletes and fails over clusters.
 */
@EnabledIfEnvironmentVariable(named = Hosts.COMMAND, matches = "(?s).+")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final ResourceCluster CARTS = ResourceCluster.of("shop", "carts");
    private static final ResourceCluster PEOPLE = ResourceCluster.of("crm", "people");

    /** Has the same name, and so the same pod names, as a cluster in the other namespace. */
    private static final ResourceCluster CRM_ORDERS = ResourceCluster.of("crm", "orders");

    private static final List<ResourceCluster> ALL = List.of(ORDERS, CARTS, PEOPLE, CRM_ORDERS);
    private static final String ETCDCTL =
            "etcdctl --endpoints=https://localhost:2379 --cacert=/run/secrets/tls/ca.crt ";
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final Clients CLIENTS = new Clients(SHOP);

    @BeforeAll
    static void install() {
        // Two cores are shared by 12 nodes and 3 monitors. See "Hosts that are short of CPU" in
        // docs/health-monitor.md.
        ChartRelease.helm(
                "install",
                "--set=monitor.env.PGBATON_PROBE_TIMEOUT=2s,monitor.env.PGBATON_PROBE_INTERVAL=400ms",
                "--set=gateway.replicas=1");
        SHOP.run("create", "namespace", "shop");
        SHOP.run("create", "namespace", "crm");
        SHOP.run(
                "label",
                "namespace",
                "shop",
                "crm",
                SYSTEM.namespace(),
                "pod-security.kubernetes.io/enforce=restricted");
    }

    @AfterAll
    static void uninstall() {
        SHOP.run("delete", "namespace", "shop", "crm", Kubectl.TIMEOUT);
        ChartRelease.uninstall();
    }

    @Test
    @Order(1)
    void shouldCreateAReplicatingClusterWithAConnectionUri() {
        // When
        SHOP.run("apply", "--filename=../k8s/orders.yaml");
        ORDERS.awaitSettled();

        // Then
        assertThat(SHOP.run("get", "batonclusters", "--all-namespaces"))
                .containsPattern("shop +orders +3/3 +orders-[0-2] +possible +none +Healthy");
        assertThat(ORDERS.sql("show max_connections")).containsExactly("200");
        assertThat(
                        ORDERS.psql(
                                ORDERS.primary(),
                                "postgres",
                                "select count(*) from pg_stat_replication join pg_stat_ssl using (pid) where ssl and sync_state = 'quorum'"))
                .containsExactly("2");
        String uri = ORDERS.secret("app", "uri");
        assertThat(
                        ORDERS.psql(
                                "orders-0",
                                uri.replace(
                                        "require",
                                        "verify-full&sslrootcert=/run/secrets/tls/ca.crt"),
                                "select current_database()"))
                .containsExactly("orders");
        assertThat(
                        ORDERS.psql(
                                "orders-0",
                                uri.replace("-rw", "-ro").replace(":6432", ":5432"),
                                "select pg_is_in_recovery()"))
                .containsExactly("t");
        assertThatThrownBy(
                        () -> ORDERS.psql("orders-0", uri.replace("require", "disable"), "select"))
                .hasMessageContaining("SSL required");
    }

    @Test
    @Order(2)
    void shouldApplyEditsWithOneSwitchoverAndNoFailedStatement() throws IOException {
        // Given
        startClients();
        Instant began = Instant.now();
        int timeline = timeline();

        // When
        ORDERS.edit(
                "resources: { memory: 768Mi }, parameters: { max_connections: 210, work_mem: 8MB }");
        ORDERS.awaitSettled();

        // Then
        assertThat(timeline()).isEqualTo(timeline + 1);
        assertThat(SHOP.list("pods", "app.kubernetes.io/name=postgres"))
                .extracting(pod -> pod.at("/spec/containers/0/resources/limits/memory").asText())
                .containsExactly("768Mi", "768Mi", "768Mi");
        assertThat(
                        ORDERS.sql(
                                "select current_setting('max_connections'), current_setting('work_mem')"))
                .containsExactly("210|8MB");
        assertClientsUnharmedSince(began);
    }

    @Test
    @Order(3)
    void shouldAddANodeAndRemoveItWhileItIsThePrimary() {
        // Given
        Instant began = Instant.now();
        ORDERS.edit("nodes: 4");
        ORDERS.awaitSettled();
        ORDERS.switchOverTo("orders-3");

        // When
        ORDERS.edit("nodes: 3");
        ORDERS.awaitSettled();

        // Then
        assertThat(ORDERS.podUids()).doesNotContainKey("orders-3");
        assertThat(SHOP.run("get", "services", "--output=name")).doesNotContain("orders-3");
        assertClientsUnharmedSince(began);
    }

    @Test
    @Order(4)
    void shouldKeepRunningAfterInvalidEdits() {
        // Given
        Instant began = Instant.now();
        String primary = ORDERS.primary();

        // When, Then
        assertThatThrownBy(() -> ORDERS.edit("database: other"))
                .hasMessageContaining("cannot be renamed");
        ORDERS.edit("nodes: 4");
        ORDERS.awaitCondition("Accepted", "False OutdatedVolume");
        ORDERS.edit("nodes: 3, parameters: { max_connections: 150 }");
        ORDERS.awaitCondition("Accepted", "False LimitLowered");
        ORDERS.edit("parameters: { max_connections: 210, primary_conninfo: host=elsewhere }");
        ORDERS.awaitCondition("Accepted", "False InvalidSpec: spec.parameters.primary_conninfo");
        ORDERS.edit("parameters: { primary_conninfo: null, archive_command: id }");
        Kubectl.await(
                "the parameter to be refused",
                () -> ORDERS.condition("Healthy").contains("archive_command"));
        ORDERS.edit("parameters: { archive_command: null }, storage: { size: 30Gi }");
        ORDERS.awaitCondition("Accepted", "False VolumeNotEnlarged");
        ORDERS.edit("storage: { size: 20Gi }, imageTag: missing");
        Kubectl.await(
                "a standby to lack its image",
                () -> SHOP.run("get", "pods").matches("(?s).*(ErrImagePull|ImagePullBackOff).*"));
        ORDERS.edit("imageTag: null");
        ORDERS.awaitSettled();
        assertThat(ORDERS.primary()).isEqualTo(primary);
        assertClientsUnharmedSince(began);
    }

    @Test
    @Order(5)
    void shouldRestartNoDatabaseWhenTheChartIsUpgraded() {
        // Given
        Instant began = Instant.now();
        Map<String, String> pods = ORDERS.podUids();

        // When: the archive has the same images under this tag
        ChartRelease.helm("upgrade", "--reuse-values", "--set=images.tag=0.1.0");

        // Then
        ORDERS.awaitCondition("RestartPending", "True OperatorUpgraded");
        ORDERS.awaitSettled();
        assertThat(ORDERS.podUids()).isEqualTo(pods);
        assertClientsUnharmedSince(began);
    }

    @Test
    @Order(6)
    void shouldBringTheDataBackWhenADeletedResourceIsAppliedAgain() {
        // Given
        SHOP.run("delete", "daemonset", "clients");
        ORDERS.sql("create table before_deletion as select 42");
        String uri = ORDERS.secret("app", "uri");
        String id = ORDERS.id();
        ORDERS.delete();
        assertThatThrownBy(() -> ChartRelease.pgbaton("--cluster", id, "status"))
                .hasMessageContaining("no cluster is declared");

        // When
        ORDERS.apply(
                """
                apiVersion: pgbaton.io/v1alpha1
                kind: BatonCluster
                metadata: { name: orders }
                spec: { nodes: 2, database: orders, pools: 1, storage: { size: 20Gi }, parameters: { max_connections: 210 } }
                """);
        ORDERS.awaitCondition("Accepted", "False TooFewNodes");
        ORDERS.edit("nodes: 3");
        ORDERS.awaitRecovered();

        // Then
        assertThat(ORDERS.secret("app", "uri")).isEqualTo(uri);
        assertThat(ORDERS.sql("table before_deletion")).containsExactly("42");
    }

    @Test
    @Order(7)
    void shouldWaitForConsentWhenEtcdHasLostTheCluster() {
        // Given
        String primary = ORDERS.primary();
        SYSTEM.run(
                "exec",
                "etcd-0",
                "--",
                "bash",
                "-c",
                ETCDCTL
                        + "--cert=/run/secrets/tls/tls.crt --key=/run/secrets/tls/tls.key del --prefix /pgbaton/v1/clusters/");
        ORDERS.awaitCondition("Accepted", "False StateLost");
        assertThat(ORDERS.condition("FailoverPossible")).doesNotStartWith("True");

        // When
        SHOP.run("annotate", "batoncluster", "orders", "pgbaton.io/recover=yes");
        ORDERS.awaitRecovered();

        // Then
        assertThat(ORDERS.primary()).isEqualTo(primary);
        assertThat(ORDERS.sql("table before_deletion")).containsExactly("42");
        assertThat(
                        SHOP.run(
                                "get",
                                "batoncluster",
                                "orders",
                                "--output=jsonpath={.metadata.annotations}"))
                .doesNotContain("pgbaton.io/recover");
    }

    @Test
    @Order(8)
    void shouldRunFourClustersWithoutAddingAPodToTheControlPlane() {
        // Given
        List<Kubectl.Pod> before = SYSTEM.pods("");

        // When
        for (ResourceCluster cluster : List.of(CARTS, PEOPLE, CRM_ORDERS)) {
            cluster.create();
            cluster.awaitSettled();
        }

        // Then
        assertThat(SYSTEM.pods(""))
                .extracting(Kubectl.Pod::name)
                .isEqualTo(before.stream().map(Kubectl.Pod::name).toList());
        assertThat(CRM_ORDERS.sql("select to_regclass('before_deletion') is null"))
                .containsExactly("t");
    }

    @Test
    @Order(9)
    void shouldDenyAClustersPodsTheKeysOfOthersAndTheirOwnClusterFile() {
        String own = "/pgbaton/v1/clusters/" + ORDERS.id() + "/";
        String other = "/pgbaton/v1/clusters/" + CRM_ORDERS.id() + "/";
        for (String secret : List.of("postgres-tls", "pgbouncer-tls")) {
            assertThat(etcdctl(secret, "get " + own + "topology")).contains("primary");
            for (String request :
                    List.of(
                            "get " + other + "topology",
                            "get --prefix /pgbaton/v1/clusters/",
                            "put " + other + "switchover {}",
                            "put /pgbaton/v1/pools/" + CRM_ORDERS.id() + "/orders-pool-0 {}",
                            "put " + own + "spec {}",
                            "del " + own + "topology",
                            "user list")) {
                assertThatThrownBy(() -> etcdctl(secret, request))
                        .as(request)
                        .hasMessageContaining("permission denied");
            }
        }
    }

    @Test
    @Order(10)
    @Timeout(value = 25, unit = TimeUnit.MINUTES) // Four switchovers and recoveries on two cores.
    void shouldFailOverFourPrimariesOfOneHostWithoutTheOperatorAndTheApiServer() {
        // Given
        Kubectl.Pod gateway = SYSTEM.pods("app.kubernetes.io/name=gateway").getFirst();
        String host = gateway.node().equals("node-2") ? "node-1" : "node-2";
        Map<String, String> oldPrimaries = new HashMap<>();
        for (ResourceCluster cluster : ALL) {
            cluster.awaitRecovered();
            cluster.switchOverTo(cluster.nodeOn(host));
            cluster.sql("create table before_power_loss as select 1 as n");
            oldPrimaries.put(cluster.id(), cluster.primary());
        }
        ALL.forEach(ResourceCluster::awaitSettled);
        String token = SYSTEM.run("exec", gateway.name(), "--", "cat", "/run/secrets/tls/token");
        SYSTEM.run("scale", "deploy/operator", "--replicas=0");
        Kubectl.await(
                "the operator to stop",
                () -> SYSTEM.list("pods", "app.kubernetes.io/name=operator").isEmpty());
        kube("kill", "control");

        try {
            // When
            kube("kill", host);

            // Then
            oldPrimaries.forEach(
                    (id, old) ->
                            Kubectl.await(
                                    id + " to fail over",
                                    () ->
                                            !Set.of(old, "")
                                                    .contains(primaryAt(gateway, token, id))));
        } finally {
            kube("start", "control");
            kube("start", host);
            Kubectl.await(
                    "the API server",
                    () -> !SYSTEM.run("scale", "deploy/operator", "--replicas=1").isEmpty());
        }
        for (ResourceCluster cluster : ALL) {
            Kubectl.await(
                    "the new primary to be reported",
                    () -> !cluster.primary().equals(oldPrimaries.get(cluster.id())));
            cluster.awaitRecovered();
            assertThat(cluster.sql("update before_power_loss set n = 2 returning *"))
                    .containsExactly("2");
        }
        assertThat(SHOP.run("get", "events", "--field-selector=reason=PrimaryChanged"))
                .contains("batoncluster/carts");
    }

    @Test
    @Order(11)
    void shouldStartEmptyOnlyAfterTheVolumesAreDeletedToo() {
        // Given
        CARTS.delete();
        SHOP.run("delete", "persistentvolumeclaims", "--selector=" + CARTS.selector());

        // When
        CARTS.create();
        CARTS.awaitSettled();

        // Then
        assertThat(CARTS.sql("select to_regclass('before_power_loss') is null"))
                .containsExactly("t");
    }

    @Test
    @Order(12)
    void shouldLeaveObjectsOfOthersAlone() {
        // Given: the pools of carts have a StatefulSet of this name
        ResourceCluster clashing = ResourceCluster.of("shop", "carts-pool");
        Map<String, String> pods = CARTS.podUids();

        // When
        clashing.create();

        // Then
        clashing.awaitCondition("Accepted", "False NameConflict: StatefulSet shop/carts-pool");
        clashing.delete();
        assertThat(CARTS.podUids()).isEqualTo(pods);
    }

    private static void startClients() throws IOException {
        ORDERS.apply(
                Files.readString(Path.of("kubernetes/clients.yaml"))
                        .replace(
                                "name: pgbaton-passwords, key: app",
                                "name: orders-app, key: password")
                        .replace("pgbaton-pgbouncer", "orders-app"));
        SHOP.run("rollout", "status", "daemonset/clients", Kubectl.TIMEOUT);
        CLIENTS.awaitWrites(CLIENTS.pods());
    }

    private static void assertClientsUnharmedSince(Instant began) {
        CLIENTS.awaitWrites(CLIENTS.pods());
        assertThat(CLIENTS.failedSince(began)).isEmpty();
        List<String> acknowledged =
                CLIENTS.writes(CLIENTS.pods()).stream()
                        .filter(Clients.Write::acknowledged)
                        .map(Clients.Write::detail)
                        .toList();
        assertThat(Set.copyOf(ORDERS.sql("select id from kept")).containsAll(acknowledged))
                .as("all acknowledged writes exist")
                .isTrue();
    }

    private static int timeline() {
        return Integer.parseInt(
                ORDERS.psql(
                                ORDERS.primary(),
                                "postgres",
                                "select timeline_id from pg_split_walfile_name(pg_walfile_name(pg_current_wal_lsn()))")
                        .getFirst());
    }

    /** Runs etcdctl with the certificate in one of the Secrets of orders. */
    private static String etcdctl(String secret, String request) {
        String script = ETCDCTL + "--cert=/dev/shm/client --key=/dev/shm/client ";
        return SYSTEM.run(
                "exec",
                "etcd-0",
                "--",
                "bash",
                "-c",
                "printf %s \"$1\" >/dev/shm/client; " + script + request,
                "-",
                ORDERS.secret(secret, "tls-combined.pem"));
    }

    /** Asks a gateway for a cluster's primary, without the API server. */
    private static String primaryAt(Kubectl.Pod gateway, String token, String cluster) {
        String status =
                kube(
                        "on",
                        gateway.node(),
                        "curl",
                        "--silent",
                        "--fail",
                        "--noproxy",
                        "*",
                        "--max-time",
                        "20",
                        "--insecure",
                        "--oauth2-bearer",
                        token,
                        "https://" + gateway.address() + ":8080/api/v1/clusters/" + cluster);
        return Json.read(status, JsonNode.class).at("/topology/primary").asText();
    }
}

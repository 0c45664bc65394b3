package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ChartRelease.SYSTEM;
import static io.pgbaton.lab.kubernetes.ChartRelease.etcdctl;
import static io.pgbaton.lab.kubernetes.Hosts.kube;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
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

/**
 * Runs three clusters in two namespaces on one control plane. Two slow CPUs cannot run a fourth.
 * {@link OperatorTest} runs this class.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorFleetTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final ResourceCluster CARTS = ResourceCluster.of("shop", "carts");

    /** Has the same name, and so the same pod names, as a cluster in the other namespace. */
    private static final ResourceCluster CRM_ORDERS = ResourceCluster.of("crm", "orders");

    private static final List<ResourceCluster> ALL = List.of(ORDERS, CARTS, CRM_ORDERS);

    /** The fleet budget must be smaller than the number of clusters. */
    @BeforeAll
    static void createNamespacesAndLowerTheBudget() {
        ChartRelease.helm(
                "upgrade", "--reuse-values", "--set=coordinator.env.PGBATON_FLEET_MOST=2");
        ResourceCluster.createNamespaces("shop", "crm");
    }

    @AfterAll
    static void deleteNamespaces() {
        ResourceCluster.deleteNamespaces("shop", "crm");
    }

    @Test
    @Order(1)
    void shouldRunThreeClustersWithoutAddingAPodToTheControlPlane() {
        // Given
        List<Kubectl.Pod> before = SYSTEM.pods("");

        // When
        for (ResourceCluster cluster : ALL) {
            cluster.create();
            cluster.awaitSettled();
        }

        // Then
        assertThat(SYSTEM.pods(""))
                .extracting(Kubectl.Pod::name)
                .isEqualTo(before.stream().map(Kubectl.Pod::name).toList());
        ORDERS.sql("create table only_in_shop ()");
        assertThat(CRM_ORDERS.sql("select to_regclass('only_in_shop') is null"))
                .containsExactly("t");
    }

    @Test
    @Order(2)
    void shouldDenyAClustersPodsTheKeysOfOthersAndTheirOwnClusterFile() {
        String own = "/pgbaton/v1/clusters/" + ORDERS.id() + "/";
        String other = "/pgbaton/v1/clusters/" + CRM_ORDERS.id() + "/";
        for (String secret : List.of("postgres-tls", "pgbouncer-tls")) {
            String pem = ORDERS.secret(secret, "tls-combined.pem");
            assertThat(etcdctl(pem, "get " + own + "topology")).contains("primary");
            for (String request :
                    List.of(
                            "get " + other + "topology",
                            "get --prefix /pgbaton/v1/clusters/",
                            "put " + other + "switchover {}",
                            "put /pgbaton/v1/pools/" + CRM_ORDERS.id() + "/orders-pool-0 {}",
                            "put " + EventQueue.POOLS.prefix(CRM_ORDERS.id()) + "1 {}",
                            "put " + EventQueue.BACKUPS.prefix(ORDERS.id()) + "1 {}",
                            "put " + own + "spec {}",
                            "del " + own + "topology",
                            "user list")) {
                assertThatThrownBy(() -> etcdctl(pem, request))
                        .as(request)
                        .hasMessageContaining("permission denied");
            }
        }
    }

    @Test
    @Order(3)
    void shouldRejectConnectionsFromOtherNamespacesAndToTheControlPlane() {
        String pool = SHOP.pods(ORDERS.selector() + "," + NodeFailure.POOLS).getFirst().address();
        String node =
                SHOP.pods(ORDERS.selector() + ",pgbaton.io/role=primary").getFirst().address();
        String gateway = SYSTEM.pods("app.kubernetes.io/name=gateway").getFirst().address();

        assertThat(connects(CARTS, pool, 6432)).isTrue();
        assertThat(connects(CARTS, node, 5432)).isTrue();
        assertThat(connects(CARTS, pool, 8083)).isFalse();
        assertThat(connects(CRM_ORDERS, pool, 6432)).isFalse();
        assertThat(connects(CRM_ORDERS, node, 5432)).isFalse();
        assertThat(connects(CRM_ORDERS, gateway, 8080)).isFalse();
    }

    @Test
    @Order(4)
    @Timeout(value = 25, unit = TimeUnit.MINUTES) // Three switchovers and recoveries on two cores.
    void shouldFailOverThreePrimariesOfOneHostWithoutTheOperatorAndTheApiServer() {
        // Given
        Kubectl.Pod gateway = SYSTEM.pods("app.kubernetes.io/name=gateway").getFirst();
        String host = gateway.node().equals("node-2") ? "node-1" : "node-2";
        Map<String, String> oldPrimaries = new HashMap<>();
        for (ResourceCluster cluster : ALL) {
            movePrimaryTo(host, cluster);
            cluster.sql("create table before_power_loss as select 1 as n");
            oldPrimaries.put(cluster.id(), cluster.primary());
        }
        ALL.forEach(ResourceCluster::awaitSettled);
        String token = SYSTEM.run("exec", gateway.name(), "--", "cat", "/run/secrets/tls/token");
        SYSTEM.run("scale", "deploy/operator", "--replicas=0");
        ResourceCluster.await(
                "the operator to stop",
                () -> SYSTEM.list("pods", "app.kubernetes.io/name=operator").isEmpty());
        kube("kill", "control");

        try {
            // When
            kube("kill", host);

            // Then
            oldPrimaries.forEach((id, old) ->
                    ResourceCluster.await(
                            id + " to fail over",
                            () -> !Set.of(old, "").contains(primaryAt(gateway, token, id))));
        } finally {
            kube("start", "control");
            kube("start", host);
            ResourceCluster.await(
                    "the API server",
                    () -> !SYSTEM.run("scale", "deploy/operator", "--replicas=1").isEmpty());
        }
        for (ResourceCluster cluster : ALL) {
            ResourceCluster.await(
                    "the new primary to be reported",
                    () -> !cluster.primary().equals(oldPrimaries.get(cluster.id())));
            cluster.awaitRecovered();
            assertThat(cluster.sql("update before_power_loss set n = 2 returning *"))
                    .containsExactly("2");
        }
        // The ledger has only the failovers of one window, for which the budget is two.
        String ledger = etcdctl("get --print-value-only " + Key.fleet().path());
        assertThat(Json.read(ledger, FleetLedger.class).begun())
                .extracting(FleetLedger.Entry::cluster)
                .containsAll(oldPrimaries.keySet());
        assertThat(SHOP.run("get", "events", "--field-selector=reason=PrimaryChanged"))
                .contains("batoncluster/carts");
    }

    @Test
    @Order(5)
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
    @Order(6)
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

    /**
     * Three clusters leave two slow CPUs so little time that a node can miss a statement's timeout.
     * The switchover is then rolled back, and is requested again.
     */
    private static void movePrimaryTo(String host, ResourceCluster cluster) {
        ResourceCluster.await(
                "the primary to move to " + host,
                () -> {
                    cluster.awaitRecovered();
                    cluster.switchOverTo(cluster.nodeOn(host));
                    return true;
                });
    }

    /**
     * Returns whether a cluster's first node can open a TCP connection. A network policy drops the
     * packets.
     */
    private static boolean connects(ResourceCluster from, String address, int port) {
        String script =
                "timeout 5 bash -c ': </dev/tcp/%s/%d' 2>/dev/null; echo $?"
                        .formatted(address, port);
        return from.kubectl()
                .run("exec", from.name() + "-0", "--container=postgres", "--", "sh", "-c", script)
                .strip()
                .equals("0");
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

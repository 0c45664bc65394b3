package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ResourceCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Drains hosts, and changes the chart's values. {@link OperatorApiIT} runs this class. */
abstract class OperatorPlacementTest extends OperatorApiFixture {

    @Test
    @Order(1)
    void shouldSpreadThePodsAgainAfterEachDrain() {
        // Given
        LAB.adopt(ORDERS, "orders-0");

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
        ORDERS.awaitCondition("FailoverPossible", "Unknown NoForecast");
    }

    @Test
    @Order(2)
    void shouldSayWhatAFailoverLacksOnOneHostOrInOneZone() {
        // Given
        String host = hostOf("orders-0");
        String[] others =
                Stream.of("host-1", "host-2", "host-3")
                        .filter(one -> !one.equals(host))
                        .toArray(String[]::new);

        // When
        Stream.of(others).forEach(LAB::cordon);
        Stream.of(others).forEach(OperatorPlacementTest::drain);

        // Then
        await(
                "the shared host",
                () ->
                        ORDERS.condition("FailoverPossible")
                                .matches(
                                        "False SharedHost: If the host "
                                                + host
                                                + " fails.* 0 of the 2 standbys.* 0 of 3 health-monitors, 0 of 3 etcd members, no failover-coordinator.*"));
        assertThat(ORDERS.status().path("failover").asText()).isEqualTo("limited");
        assertThat(LAB.etcdctl("get", Key.clusterPrefix(ORDERS.id()) + "placement"))
                .contains("the host " + host);

        // When
        Stream.of("host-4", "host-5")
                .forEach(one -> LAB.addHost(one, host.replace("host", "zone")));
        restartWhatTheOperatorAsksFor();

        // Then
        ORDERS.awaitCondition("FailoverPossible", "False SharedZone");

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
    @Order(3)
    void shouldGiveAnEarlierClusterItsMemorySettingsWhenItsMemoryIsEdited() {
        // Given: the StatefulSet of a version without these settings, and other chart values
        LAB.stopOperator();
        ORDERS.kubectl().run("set", "env", "statefulset/orders", "PGBATON_MEMORY_SETTINGS-");
        ORDERS.kubectl().run("annotate", "statefulset/orders", "pgbaton.io/applied-");
        LAB.helm("--set=networkPolicies.enabled=false,namespaces={shop}");
        LAB.startOperator();

        // When
        ORDERS.edit("resources: { cpu: 1 }");
        ORDERS.awaitCondition("Accepted", "True");
        String before = ORDERS.kubectl().run("get", "statefulset/orders", "--output=yaml");
        ORDERS.edit("resources: { memory: 8Gi }");
        ORDERS.awaitCondition("Accepted", "True");

        // Then
        assertThat(before).doesNotContain("shared_buffers");
        assertThat(ORDERS.kubectl().run("get", "statefulset/orders", "--output=yaml"))
                .contains("shared_buffers = 2048MB");
        assertThat(ORDERS.kubectl().list("networkpolicies", "")).isEmpty();
        await("a standby to be restarted first", () -> requestedRestart().equals("orders-1"));
    }

    @Test
    @Order(4)
    void shouldHaveNoPermissionsOutsideTheListedNamespaces() {
        // Given
        ResourceCluster outside = LAB.orders("other");
        ChartRelease.createNamespace(outside.kubectl());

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
                        ORDERS.kubectl().run("delete", "pod", node);
                        LAB.etcdctl("del", Key.restart(ORDERS.id()).path());
                    }
                    return ORDERS.kubectl().pods(NODES).stream()
                                    .filter(Kubectl.Pod::ready)
                                    .map(Kubectl.Pod::node)
                                    .distinct()
                                    .count()
                            == 3;
                });
    }

    /** Returns the node whose restart the operator has requested, or an empty string. */
    private static String requestedRestart() {
        String json = LAB.etcdctl("get", "--print-value-only", Key.restart(ORDERS.id()).path());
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
        return ORDERS.kubectl()
                .pods("statefulset.kubernetes.io/pod-name=" + node)
                .getFirst()
                .node();
    }
}

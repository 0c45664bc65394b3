package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ChartRelease.SYSTEM;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that pods return to their volumes when hosts are added or lost. {@link OperatorTest} runs
 * this class.
 */
abstract class OperatorGrowthTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name=";
    private static final String OUT_OF_SERVICE =
            "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

    @AfterEach
    void delete() {
        SYSTEM.run("uncordon", "node-2", "node-3");
        SYSTEM.run("label", "--overwrite", "node", "node-2", ZONE + "=zone-2");
        ResourceCluster.deleteNamespaces("shop");
    }

    @Test
    void shouldReturnAPodToItsVolumeAndMoveItWithoutTheVolume() {
        // Given
        assertThat(SYSTEM.pods("app.kubernetes.io/name=etcd"))
                .extracting(Kubectl.Pod::node)
                .doesNotHaveDuplicates();
        SYSTEM.run("cordon", "node-2", "node-3");
        ResourceCluster.createNamespaces("shop");
        ORDERS.create();
        ORDERS.awaitSettled();
        SYSTEM.run("uncordon", "node-2", "node-3");
        String standby = ORDERS.primary().equals("orders-1") ? "orders-2" : "orders-1";

        // When, Then
        assertThat(hostAfterDeleting(standby)).isEqualTo("node-1");

        // When, Then
        SHOP.run("delete", "pvc", "data-" + standby, "--wait=false");
        assertThat(hostAfterDeleting(standby)).isNotEqualTo("node-1");
    }

    /** A zonal volume allows several hosts, none of which is empty here. */
    @Test
    void shouldReturnAPodToItsZoneAlthoughAnotherZoneHasAnEmptyHost() {
        // Given
        SYSTEM.run("cordon", "node-3");
        SYSTEM.run("label", "--overwrite", "node", "node-2", ZONE + "=zone-1");
        ResourceCluster.createNamespaces("shop");
        ORDERS.apply(
                """
                apiVersion: pgbaton.io/v1alpha1
                kind: BatonCluster
                metadata: { name: orders }
                spec: { pools: 1, storage: { size: 1Gi, storageClassName: zonal }, resources: { cpu: 100m } }
                """);
        ORDERS.awaitSettled();
        SYSTEM.run("uncordon", "node-3");

        // When, Then
        for (String pod : List.of("orders-0", "orders-1", "orders-2")) {
            assertThat(hostAfterDeleting(pod)).isIn("node-1", "node-2");
            ORDERS.awaitSettled();
        }
    }

    /** Follows "A Kubernetes host is lost" in docs/operate/incidents.md. */
    @Test
    void shouldReplaceThePodsAndVolumesOfALostHost() {
        // Given
        ResourceCluster.createNamespaces("shop");
        ORDERS.create();
        ORDERS.awaitSettled();
        ORDERS.sql("create table kept as select 1 as id");
        String old = ORDERS.primary();
        String host = SHOP.pods(POD_NAME + old).getFirst().node();
        String member =
                SYSTEM.pods("app.kubernetes.io/name=etcd").stream()
                        .filter(pod -> pod.node().equals(host))
                        .findFirst()
                        .orElseThrow()
                        .name();
        Hosts.kube("kill", host);
        try {
            // When
            SYSTEM.run("taint", "nodes", host, OUT_OF_SERVICE);
            deleteWithVolume(SHOP, old);
            deleteWithVolume(SYSTEM, member);

            // Then
            assertThat(awaitHost(SHOP, old)).isNotEqualTo(host);
            assertThat(awaitHost(SYSTEM, member)).isNotEqualTo(host);
            ResourceCluster.await("the rows", () -> ORDERS.sql("table kept").equals(List.of("1")));
        } finally {
            Hosts.kube("start", host);
            SYSTEM.run("taint", "nodes", host, OUT_OF_SERVICE + "-");
        }

        // When, Then
        SYSTEM.run("wait", "--for=condition=Ready", "node/" + host, Kubectl.TIMEOUT);
        deleteWithVolume(SYSTEM, member);
        assertThat(awaitHost(SYSTEM, member)).isEqualTo(host);
        ORDERS.awaitRecovered();
    }

    private static void deleteWithVolume(Kubectl kubectl, String pod) {
        kubectl.run("delete", "pvc", "data-" + pod, "--wait=false");
        kubectl.run("delete", "pod", pod);
    }

    private static String hostAfterDeleting(String pod) {
        SHOP.run("delete", "pod", pod);
        return awaitHost(SHOP, pod);
    }

    private static String awaitHost(Kubectl kubectl, String pod) {
        ResourceCluster.await(
                pod + " to be ready again",
                () -> kubectl.pods(POD_NAME + pod).stream().anyMatch(Kubectl.Pod::ready));
        return kubectl.pods(POD_NAME + pod).getFirst().node();
    }
}

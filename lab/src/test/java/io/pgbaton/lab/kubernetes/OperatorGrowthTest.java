package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ChartRelease.SYSTEM;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Adds hosts to a cluster whose volumes are on one host. {@link OperatorTest} runs this class. */
abstract class OperatorGrowthTest {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final Kubectl SHOP = ORDERS.kubectl();

    @AfterEach
    void delete() {
        SYSTEM.run("uncordon", "node-2", "node-3");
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

    private static String hostAfterDeleting(String pod) {
        String selector = "statefulset.kubernetes.io/pod-name=" + pod;
        SHOP.run("delete", "pod", pod);
        ResourceCluster.await(
                pod + " to be ready again",
                () -> SHOP.pods(selector).stream().anyMatch(Kubectl.Pod::ready));
        return SHOP.pods(selector).getFirst().node();
    }
}

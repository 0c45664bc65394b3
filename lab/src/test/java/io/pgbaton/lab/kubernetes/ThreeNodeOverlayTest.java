package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.Hosts.kube;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.kubernetes.Kubectl.Pod;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests k8s/overlays/lab-three-nodes with the node failures that depend on its own placement rules
 * and permissions. {@link NodeFailureTest} has the others.
 */
@Tag("long-kustomize")
@Tag("on-kustomize")
class ThreeNodeOverlayTest {

    private static final ClusterUnderLoad CLUSTER =
            ClusterUnderLoad.ofOverlay("k8s/overlays/lab-three-nodes", "pgbaton-lab");
    private static final Kubectl KUBECTL = CLUSTER.kubectl();

    @BeforeAll
    static void deploy() {
        CLUSTER.begin();
    }

    @AfterEach
    void noAcknowledgedWriteIsLost() {
        assertThat(CLUSTER.lost()).isEmpty();
    }

    @AfterAll
    static void remove() {
        CLUSTER.end();
    }

    @Test
    void shouldFailOverWhenThePrimarysNodeLosesPower() {
        // Given
        NodeFailure failure = NodeFailure.prepare(CLUSTER);

        // When
        kube("kill", failure.node());

        // Then
        failure.awaitPoolRemoved();
        assertThat(KUBECTL.pods(NodeFailure.POOLS + ",pgbaton.io/accepts-clients=no"))
                .extracting(Pod::name)
                .containsExactly(failure.pool().name());
        failure.awaitNewPrimary();
        kube("start", failure.node());
        failure.awaitRecovery();
    }

    @Test
    void shouldFailNoClientOfTheOtherPoolWhenThePrimarysNodeIsDrained() {
        // Given
        NodeFailure failure = NodeFailure.prepare(CLUSTER);
        Instant began = Instant.now();

        // When
        failure.drain();

        // Then
        failure.awaitNewPrimary();
        KUBECTL.run("uncordon", failure.node());
        failure.awaitRecovery();
        assertThat(CLUSTER.clients().failedSince(began))
                .allMatch(write -> write.pool().equals(failure.pool().address()));
        assertThat(KUBECTL.pods("app.kubernetes.io/name=health-monitor"))
                .extracting(Pod::node)
                .doesNotHaveDuplicates();
    }
}

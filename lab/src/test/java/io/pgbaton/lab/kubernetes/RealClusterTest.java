package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests k8s/overlays/lab on the Kubernetes cluster given by PGBATON_TEST_KUBECONFIG, whose nodes
 * must have the images built by {@code ./pgbaton images}. Clients write throughout.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-kustomize")
@Tag("on-kustomize")
class RealClusterTest {

    private static final Path K8S = Path.of("../k8s");
    private static final ClusterUnderLoad CLUSTER =
            ClusterUnderLoad.ofOverlay("lab/kubernetes/one-node", "pgbaton-lab");
    private static final Kubectl KUBECTL = CLUSTER.kubectl();

    private final Instant began = Instant.now();

    @BeforeAll
    static void allIsReadyAndClientsWrite() {
        CLUSTER.begin();
    }

    @AfterAll
    static void nothingIsLeft() {
        CLUSTER.end();
    }

    @Test
    @Order(1)
    void shouldPromoteAnotherNodeWhenThePrimarysPodIsDeleted() {
        // Given
        String before = CLUSTER.primary().name();

        // When
        KUBECTL.run("delete", "pod", before);

        // Then
        CLUSTER.awaitStandby(before);
        assertThat(CLUSTER.clients().failedSince(began)).isEmpty();
    }

    /** The other PgBouncer pod accepts the new connections meanwhile. */
    @Test
    @Order(2)
    void shouldNotFailNewClientsWhenAPgBouncersPodIsDeleted() {
        for (String pod : List.of("pgbouncer-0", "pgbouncer-1")) {
            // When
            KUBECTL.run("delete", "pod", pod);
            KUBECTL.awaitRollout("statefulset/pgbouncer");
        }

        // Then
        CLUSTER.awaitWrites();
        assertThat(CLUSTER.clients().failedSince(began)).noneMatch(Clients.Write::reconnects);
    }

    /**
     * A pod is ready only when its node streams, so the rollout waits for that before it restarts
     * the next pod.
     */
    @Test
    @Order(3)
    void shouldRollOutNodesWhileClientsWrite() {
        // When
        KUBECTL.run("rollout", "restart", "statefulset/postgres");
        KUBECTL.awaitRollout("statefulset/postgres");

        // Then
        CLUSTER.awaitWrites();
        assertThat(CLUSTER.clients().failedSince(began)).isEmpty();
    }

    @Test
    @Order(4)
    void shouldRejoinEtcdMembersThatHaveLostTheirVolumes() {
        for (String pod : List.of("etcd-1", "etcd-2")) {
            // When
            KUBECTL.run("delete", "pvc", "data-" + pod, "--wait=false");
            KUBECTL.run("delete", "pod", pod);

            // Then
            KUBECTL.awaitRollout("statefulset/etcd");
        }
        CLUSTER.awaitWrites();
        assertThat(CLUSTER.clients().failedSince(began)).isEmpty();
    }

    @Test
    @Order(5)
    void shouldFailOverWhenThePostmasterIsKilled() {
        // Given
        String before = CLUSTER.primary().name();
        CLUSTER.awaitHealthy();

        // When
        CLUSTER.killPostmaster(before);

        // Then
        CLUSTER.awaitStandby(before);
    }

    @Test
    @Order(6)
    void shouldTakeABackupAsAJob() {
        // When
        String job =
                KUBECTL.run("create", "-f", K8S.resolve("backup-now.yaml").toString(), "-o", "name")
                        .strip();
        KUBECTL.run("wait", "--for=condition=complete", job, "--timeout=300s");

        // Then
        assertThat(KUBECTL.run("logs", job)).contains("is in the repository");
    }

    @Test
    @Order(7)
    void shouldHaveKeptAllAcknowledgedWrites() {
        assertThat(CLUSTER.lost()).isEmpty();
    }
}

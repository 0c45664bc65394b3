package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests k8s/overlays/lab-patroni on a real Kubernetes cluster, deployed by {@link
 * ClusterUnderLoad}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-kustomize")
@Tag("on-kustomize")
class PatroniClusterTest {

    private static final ClusterUnderLoad CLUSTER =
            ClusterUnderLoad.ofOverlay("lab/kubernetes/patroni", "pgbaton-patroni");

    private final Instant began = Instant.now();

    @BeforeAll
    static void allIsReadyAndClientsWrite() {
        CLUSTER.beginWithClientsOn("node-1");
    }

    @AfterAll
    static void nothingIsLeft() {
        CLUSTER.end();
    }

    @Test
    @Order(1)
    void shouldSwitchOverWithoutAFailedStatement() {
        // Given
        String before = CLUSTER.primary().name();

        // When
        CLUSTER.installation().pgbaton("switchover");

        // Then
        CLUSTER.awaitStandby(before);
        assertThat(CLUSTER.clients().failedSince(began)).as(this::logsOfThePools).isEmpty();
    }

    @Test
    @Order(2)
    void shouldPromoteAnotherNodeWhenTheLeadersPodIsDeleted() {
        // Given
        String before = CLUSTER.primary().name();

        // When
        CLUSTER.kubectl().run("delete", "pod", before);

        // Then
        CLUSTER.awaitStandby(before);
        assertThat(CLUSTER.clients().failedSince(began)).as(this::logsOfThePools).isEmpty();
    }

    /** Does not expect a failover, because Patroni may restart PostgreSQL in the same pod. */
    @Test
    @Order(3)
    void shouldServeClientsAgainWhenThePostmasterIsKilled() {
        // When
        CLUSTER.killPostmaster(CLUSTER.primary().name());

        // Then
        CLUSTER.awaitWrites();
        assertThat(CLUSTER.clients().failedSince(began))
                .filteredOn(Clients.Write::reconnects)
                .extracting(Clients.Write::client)
                .doesNotHaveDuplicates();
    }

    @Test
    @Order(4)
    void shouldHaveKeptAllAcknowledgedWrites() {
        assertThat(CLUSTER.lost()).isEmpty();
    }

    /** The namespace is deleted after the tests, so a failure must include these logs. */
    private String logsOfThePools() {
        return CLUSTER.kubectl()
                .run(
                        "logs",
                        "--selector=app.kubernetes.io/name=pgbouncer",
                        "--all-containers",
                        "--prefix",
                        "--tail=-1",
                        "--since-time=" + began);
    }
}

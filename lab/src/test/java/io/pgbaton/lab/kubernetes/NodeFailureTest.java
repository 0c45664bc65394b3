package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ChartRelease.SYSTEM;
import static io.pgbaton.lab.kubernetes.Hosts.kube;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.kubernetes.Kubectl.Pod;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests the chart with failures of the Kubernetes node that runs the primary, on the three-node
 * cluster of {@code ./pgbaton test kubernetes}. Times are printed, not asserted.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long-kubernetes")
@Tag("on-chart")
class NodeFailureTest {

    private static final ClusterUnderLoad CLUSTER = ClusterUnderLoad.ofChart();
    private static final Kubectl KUBECTL = CLUSTER.kubectl();

    @BeforeAll
    static void deploy() {
        CLUSTER.begin();
    }

    /** Also repairs the hosts, so that a failed test does not fail the following ones. */
    @AfterEach
    void noAcknowledgedWriteIsLost() {
        for (String host : new String[] {"control", "node-1", "node-2", "node-3"}) {
            kube("start", host);
            kube("heal", host);
        }
        KUBECTL.run("uncordon", "--selector=kubernetes.io/hostname");
        CLUSTER.awaitWrites();
        assertThat(CLUSTER.lost()).isEmpty();
    }

    @AfterAll
    static void remove() {
        CLUSTER.end();
    }

    @Test
    @Order(1)
    void shouldFailOverWhenThePrimarysNodeLosesPower() {
        // Given
        NodeFailure failure = NodeFailure.prepare(CLUSTER);

        // When
        Instant began = Instant.now();
        kube("kill", failure.node());

        // Then
        assertFailover("power loss", failure, began);
        kube("start", failure.node());
        assertPoolReturnsRerouted(failure);
    }

    @Test
    @Order(2)
    void shouldFailOverWhenThePrimarysNodeIsPartitioned() {
        // Given
        NodeFailure failure = NodeFailure.prepare(CLUSTER);

        // When
        Instant began = Instant.now();
        kube("cut", failure.node());

        // Then
        assertFailover("partition", failure, began);
        kube("heal", failure.node());
        assertPoolReturnsRerouted(failure);
    }

    @Test
    @Order(3)
    void shouldFailNoClientOfTheOtherPoolWhenThePrimarysNodeIsDrained() {
        // Given
        NodeFailure failure = NodeFailure.prepare(CLUSTER);

        // When
        Instant began = Instant.now();
        failure.drain();
        Duration drained = Duration.between(began, Instant.now());

        // Then
        failure.awaitNewPrimary();
        report("drain", failure, began, "the drain took " + NodeFailure.seconds(drained));
        KUBECTL.run("uncordon", failure.node());
        failure.awaitRecovery();
        assertThat(CLUSTER.clients().failedSince(began))
                .allMatch(write -> write.pool().equals(failure.pool().address()));
        CLUSTER.awaitHealthy();
        assertThat(SYSTEM.pods("app.kubernetes.io/name=health-monitor"))
                .extracting(Pod::node)
                .doesNotHaveDuplicates();
    }

    @Test
    @Order(4)
    void shouldWithdrawAPoolThatMissesAFailoverBecauseItCannotReachEtcd() {
        // Given
        NodeFailure failure = NodeFailure.prepare(CLUSTER);
        String rule = "ip saddr " + failure.pool().address() + " tcp dport 2379 drop";
        kube(
                "on",
                failure.node(),
                "nft",
                "table ip test { chain cut { type filter hook forward priority -10; "
                        + rule
                        + "; }; }");
        try {
            // When
            CLUSTER.killPostmaster(failure.primary().name());
            Pod next = CLUSTER.primaryOtherThan(failure.primary().name());

            // Then
            failure.awaitPoolRemoved();
            assertThat(routing(failure.pool())).doesNotContain("host=" + next.name() + ".");
            assertThat(KUBECTL.pods(NodeFailure.POOLS)).allMatch(Pod::ready);
            CLUSTER.clients().awaitNewConnections(CLUSTER.clients().pods());
        } finally {
            kube("on", failure.node(), "nft", "delete table ip test");
        }
        assertPoolReturnsRerouted(failure);
    }

    @Test
    @Order(5)
    void shouldAddANewPoolPodToTheServiceWithoutACoordinator() {
        // Given
        SYSTEM.run("scale", "deploy/failover-coordinator", "--replicas=0");
        try {
            SYSTEM.run(
                    "wait",
                    "--for=delete",
                    "pods",
                    "--selector=app.kubernetes.io/name=failover-coordinator",
                    Kubectl.TIMEOUT);

            // When
            KUBECTL.run("delete", "pod", "orders-pool-0");

            // Then
            Kubectl.await(
                    "both pools to be in the Service",
                    () -> KUBECTL.endpoints(NodeFailure.SERVICE).size() == 2);
            CLUSTER.awaitWrites();
        } finally {
            SYSTEM.run("scale", "deploy/failover-coordinator", "--replicas=2");
        }
    }

    @Test
    @Order(6)
    void shouldFailOverWhileTheApiServerIsDown() {
        // Given
        NodeFailure failure = NodeFailure.prepare(CLUSTER);
        kube("kill", "control");

        // When
        kube("kill", failure.node());

        // Then
        for (Pod clients : failure.survivors()) {
            long before = acknowledgedOn(clients.node());
            Kubectl.await(
                    "the clients on " + clients.node() + " to write",
                    () -> acknowledgedOn(clients.node()) > before + 20);
        }
        kube("start", "control");
        failure.awaitNewPrimary();
        failure.awaitPoolRemoved();
        kube("start", failure.node());
        assertPoolReturnsRerouted(failure);
    }

    /**
     * Counts the writes of a node's clients in their volume, because kubectl needs the API server.
     */
    private static long acknowledgedOn(String node) {
        String log = "/var/lib/kubelet/pods/*/volumes/kubernetes.io~empty-dir/record/log";
        return Long.parseLong(kube("on", node, "sh", "-c", "grep -c ^kept " + log).strip());
    }

    private static void assertFailover(String name, NodeFailure failure, Instant began) {
        Instant removed = failure.awaitPoolRemoved();
        // The label shows that pgbaton removed the pool; Kubernetes removes only pods that are not
        // ready.
        assertThat(KUBECTL.pods(NodeFailure.POOLS + ",pgbaton.io/accepts-clients=no"))
                .extracting(Pod::name)
                .containsExactly(failure.pool().name());
        CLUSTER.primaryOtherThan(failure.primary().name());
        Instant promoted = Instant.now();
        failure.awaitDnsPodRemoved();
        report(
                name,
                failure,
                began,
                "the pool left the Service within %s, the new primary was labelled within %s (target: 10 s each)"
                        .formatted(
                                NodeFailure.seconds(Duration.between(began, removed)),
                                NodeFailure.seconds(Duration.between(began, promoted))));
    }

    private static void assertPoolReturnsRerouted(NodeFailure failure) {
        String primary = CLUSTER.primary().name();
        failure.awaitPoolBack();
        assertThat(routing(failure.pool())).contains("host=" + primary + ".");
        failure.awaitRecovery();
    }

    private static String routing(Pod pool) {
        return KUBECTL.run(
                "exec",
                pool.name(),
                "--container=pgbouncer",
                "--",
                "sh",
                "-c",
                "cat $PGBOUNCER_FRAGMENT");
    }

    private static void report(String name, NodeFailure failure, Instant began, String more) {
        System.out.printf(
                "%s of %s at %s: %s; %s%n",
                name, failure.node(), began, failure.clientReport(began), more);
    }
}

package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The short test on three Kubernetes nodes. It leaves the chart installed for {@link OperatorTest},
 * which runs next.
 */
@Tag("long-kubernetes")
@Tag("on-chart")
class OperatorFailoverIT {

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");
    private static final ResourceClients CLIENTS = new ResourceClients(ORDERS);

    @BeforeAll
    static void install() {
        ChartRelease.install();
        ResourceCluster.createNamespaces("shop");
        ORDERS.kubectl().run("apply", "--filename=../k8s/orders.yaml");
        ORDERS.awaitSettled();
    }

    @AfterAll
    static void delete() {
        ResourceCluster.deleteNamespaces("shop");
    }

    @Test
    void shouldWriteAgainAfterThePrimarysHostLosesPower() {
        // Given: a new cluster that has its parameters without a switchover
        assertThat(ORDERS.condition("FailoverPossible")).startsWith("True");
        assertThat(
                        ORDERS.sql(
                                "select current_setting('max_connections'), current_setting('shared_buffers')"))
                .containsExactly("200|256MB");
        assertThat(ORDERS.timeline()).isOne();
        CLIENTS.start();

        // When
        String host = ORDERS.losePrimarysHost(CLIENTS.logs());

        // Then
        Hosts.kube("start", host);
        ResourceCluster.await(
                "the new primary to be reported", () -> ORDERS.primary().matches("orders-[12]"));
        ORDERS.awaitRecovered();
        CLIENTS.assertNothingLost();
        ORDERS.awaitEvent("io.pgbaton.pool.applied");
    }
}

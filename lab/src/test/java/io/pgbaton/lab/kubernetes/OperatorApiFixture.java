package io.pgbaton.lab.kubernetes;

import static io.pgbaton.lab.kubernetes.ResourceCluster.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * What the parts of {@link OperatorApiIT} share. Each test continues with the cluster as the
 * previous one left it.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OperatorApiFixture {

    static final String NODES = "app.kubernetes.io/name=postgres";
    static final OperatorLab LAB = new OperatorLab();
    static final Kubectl SYSTEM = LAB.system();
    static final ResourceCluster ORDERS = LAB.orders("shop");

    /** Reports a crash as such, instead of as a timeout in each remaining test. */
    @BeforeEach
    void requireRunningLab() {
        LAB.requireRunning();
    }

    static void awaitPrimary(ResourceCluster cluster, String primary) {
        await(primary + " to be the primary", () -> cluster.primary().equals(primary));
    }

    static List<String> setupFiles() {
        return ORDERS.kubectl()
                .run(
                        "get",
                        "secret",
                        "orders-postgres-setup",
                        "--output=go-template={{range $key, $_ := .data}}{{println $key}}{{end}}")
                .lines()
                .toList();
    }

    static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}

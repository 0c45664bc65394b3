package io.pgbaton.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.lab.kubernetes.Clients.Write;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Upgrades the chart and the images of the previous release to this version while clients write.
 * {@code ./pgbaton test kubernetes --from COMMIT} builds that version and runs this class.
 */
@Tag("long-rolling-upgrade")
@Tag("on-earlier-chart")
class ChartUpgradeTest {

    static final String EARLIER_CHART = "PGBATON_TEST_EARLIER_CHART";

    private static final ResourceCluster ORDERS = ResourceCluster.of("shop", "orders");

    /** Has the CPU request of k8s/orders.yaml. */
    private static final String RESOURCE =
            """
            apiVersion: pgbaton.io/v1alpha1
            kind: BatonCluster
            metadata: { name: orders }
            spec: { database: orders, pools: 1, storage: { size: 1Gi }, resources: { cpu: 250m }, pgHba: [host all all 192.0.2.0/24 reject] }
            """;

    /** What psql reports when the only pool stops: its last message, EOF, a reset or a refusal. */
    private static final String POOL_STOPPED =
            ".*(server shutting down|SSL SYSCALL error: EOF|server closed the connection|Connection refused).*";

    /** Until the pool has restarted, some logins get no answer instead of a refusal. */
    private static final String POOL_DOWN = POOL_STOPPED + "|.*timeout expired";

    /** The command in docs/operate/upgrade.md. */
    private static final String GRANTS =
            "sed 's/${control}/pgbaton/g; s/${monitor}/pgbaton_monitor/g; s/${replication}/pgbaton_repl/g' /opt/pgbaton/grants{,-backup}.sql | psql -v ON_ERROR_STOP=1";

    @AfterAll
    static void uninstall() {
        ResourceCluster.deleteNamespaces("shop");
        ChartRelease.uninstall();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // Every pod is replaced, one at a time.
    void shouldReplaceEveryPodAndDisconnectClientsOnlyWithTheirPool() {
        // Given
        ChartRelease.helm(Path.of(System.getenv(EARLIER_CHART)), "install");
        ResourceCluster.createNamespaces("shop");
        ORDERS.apply(RESOURCE);
        ORDERS.awaitCondition("Healthy", "True");
        List<String> earlier = images();
        String password = ORDERS.secret("app", "password");
        ResourceClients clients = new ResourceClients(ORDERS);
        clients.start();
        Map<String, String> pods = ORDERS.podUids();
        Instant began = Instant.now();

        assertThatThrownBy(() -> ChartRelease.helm("upgrade"))
                .hasMessageContaining("BatonCluster shop/orders is outside the value namespaces");

        // When
        ChartRelease.helm("upgrade", "--set=namespaces={shop}");
        ORDERS.awaitCondition("Accepted", "False ConfirmationRequired");
        ORDERS.kubectl().run("annotate", "batoncluster", "orders", "pgbaton.io/restrict-pools=yes");
        ORDERS.awaitCondition("RestartPending", "True");
        ORDERS.awaitCondition("Healthy", "True");
        assertThat(ORDERS.podUids()).as("the pods after helm upgrade").isEqualTo(pods);
        ORDERS.awaitPoolSetting("server_reset_query_always|1");
        clients.assertUnharmedSince(began);
        ORDERS.kubectl().run("annotate", "batoncluster", "orders", "pgbaton.io/restart=now");
        ResourceCluster.await(
                "all pods to be replaced", () -> images().stream().noneMatch(earlier::contains));
        ORDERS.awaitSettled();
        ORDERS.kubectl()
                .run("exec", ORDERS.primary(), "-c", "postgres", "--", "bash", "-c", GRANTS);

        // Then: the pool is replaced last, after the switchover
        Instant nodesReplaced = lastCreatedNode();
        clients.logs().awaitWrites(clients.logs().pods());
        clients.assertNothingLost();
        List<Write> failed = clients.logs().failedSince(began);
        Write first = Collections.min(failed, Comparator.comparing(Write::at));
        assertThat(first.at()).isAfter(nodesReplaced);
        assertThat(first.detail()).matches(POOL_STOPPED);
        assertThat(failed).allMatch(write -> write.detail().matches(POOL_DOWN));
        assertThat(ORDERS.secret("app", "password")).isEqualTo(password);
        assertThat(ORDERS.timeline()).as("the timeline after the switchover").isGreaterThan(1);
        clients.stop();
    }

    private static Instant lastCreatedNode() {
        return ORDERS.kubectl().list("pods", ORDERS.selector() + ",pgbaton.io/role").stream()
                .map(pod -> Instant.parse(pod.at("/metadata/creationTimestamp").asText()))
                .max(Instant::compareTo)
                .orElseThrow();
    }

    private static List<String> images() {
        return ORDERS.kubectl().list("pods", ORDERS.selector()).stream()
                .flatMap(pod -> pod.at("/spec/containers").findValues("image").stream())
                .map(JsonNode::asText)
                .toList();
    }
}

package io.pgbaton.coordinator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.NodePods.Labels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link KubernetesPods} on the Kubernetes cluster in PGBATON_TEST_KUBECONFIG, with the image
 * in PGBATON_TEST_IMAGE.
 */
@Tag("on-kustomize")
class KubernetesPodsTest {

    private static final String NAMESPACE = "pgbaton-pods";
    private static final String NODE = "node-0";
    private static final String SET =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: node }
            spec:
              serviceName: node
              selector: { matchLabels: { app: node } }
              template:
                metadata: { labels: { app: node } }
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{ name: node, image: "%s", command: [sleep, "3600"] }]
            """;

    private static KubernetesClient client;
    private static KubernetesPods pods;

    @BeforeAll
    static void aNodeRuns() throws IOException {
        String file = Files.readString(Path.of(System.getenv("PGBATON_TEST_KUBECONFIG")));
        Config config =
                new ConfigBuilder(Config.fromKubeconfig(file)).withNamespace(NAMESPACE).build();
        client = new KubernetesClientBuilder().withConfig(config).build();
        client.namespaces()
                .resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(NAMESPACE)
                                .endMetadata()
                                .build())
                .create();
        String image = System.getenv().getOrDefault("PGBATON_TEST_IMAGE", "busybox:1");
        client.apps()
                .statefulSets()
                .resource(Serialization.unmarshal(SET.formatted(image), StatefulSet.class))
                .create();
        client.pods().withName(NODE).waitUntilReady(2, TimeUnit.MINUTES);
        pods = new KubernetesPods(client, client.getNamespace(), Map.of());
    }

    @AfterAll
    static void nothingIsLeft() {
        pods.close();
        client.namespaces().withName(NAMESPACE).delete();
        client.close();
    }

    @Test
    void shouldLabelAPodAndRestartItsNode() throws IOException {
        // Given
        Labels reads = new Labels("standby", true);
        awaitLabels(new Labels(null, false));

        // When
        pods.setLabels(NODE, reads);

        // Then
        awaitLabels(reads);
        pods.setLabels(NODE, new Labels("primary", false));
        awaitLabels(new Labels("primary", false));
        assertThat(pods.run(new ClusterSpec.Node(NODE, "h", 5432, "a", 100, true))).isEmpty();
        awaitLabels(new Labels(null, false));
        assertThat(pods.labels("node-7")).isEmpty();
        assertThat(pods.run(new ClusterSpec.Node("node-7", "h", 5432, "a", 100, true)))
                .contains("there is no pod node-7");
    }

    private static void awaitLabels(Labels labels) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> pods.labels(NODE).equals(Optional.of(labels)));
    }
}

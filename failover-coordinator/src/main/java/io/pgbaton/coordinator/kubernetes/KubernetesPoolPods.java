package io.pgbaton.coordinator.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.coordinator.context.PoolPods;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads and changes the pools' pods and their Service through the Kubernetes API. */
final class KubernetesPoolPods implements PoolPods {

    private static final String ACCEPTS_CLIENTS = "pgbaton.io/accepts-clients";
    private static final String SERVICE = "pgbaton.io/service";

    private final KubernetesClient client;
    private final String namespace;
    private final KubernetesPods pods;

    KubernetesPoolPods(KubernetesClient client, String namespace, KubernetesPods pods) {
        this.namespace = namespace;
        this.client = client;
        this.pods = pods;
    }

    @Override
    public Optional<PoolPod> pod(String pool) throws IOException {
        return pods.pod(pool).map(KubernetesPoolPods::read);
    }

    static PoolPod read(Pod pod) {
        String accepts = value(pod.getMetadata().getLabels(), ACCEPTS_CLIENTS);
        return new PoolPod(
                Readiness.isPodReady(pod) && !pod.isMarkedForDeletion(),
                accepts == null ? null : value(pod.getMetadata().getAnnotations(), SERVICE),
                accepts != null && !accepts.equals("yes"));
    }

    private static @Nullable String value(@Nullable Map<String, String> map, String key) {
        return map == null ? null : map.get(key);
    }

    @Override
    public void setWithdrawn(String pool, boolean withdrawn) throws IOException {
        pods.patchLabels(pool, Collections.singletonMap(ACCEPTS_CLIENTS, withdrawn ? "no" : "yes"));
    }

    @Override
    public void excludeWithdrawn(String service, boolean exclude) throws IOException {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("spec").putObject("selector").put(ACCEPTS_CLIENTS, exclude ? "yes" : null);
        try {
            client.services()
                    .inNamespace(namespace)
                    .withName(service)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
        } catch (KubernetesClientException e) {
            throw new IOException(KubernetesPods.message(e), e);
        }
    }
}

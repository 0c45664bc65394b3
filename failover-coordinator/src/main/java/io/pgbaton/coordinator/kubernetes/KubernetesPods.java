package io.pgbaton.coordinator.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.coordinator.context.NodePods;
import io.pgbaton.coordinator.context.PoolPods;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Accesses the pods of one namespace. The coordinator's service account is allowed to list, watch,
 * patch and delete them.
 */
public final class KubernetesPods implements NodePods, AutoCloseable {

    private static final String ROLE = "pgbaton.io/role";
    private static final String READS = "pgbaton.io/reads";
    private static final String ZONE = "topology.kubernetes.io/zone";

    /**
     * The maximum time to wait for a deleted pod to be replaced. A stopping server first writes a
     * checkpoint, and a primary first performs a switchover.
     */
    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final KubernetesClient client;
    private final String namespace;
    private final SharedIndexInformer<Pod> pods;

    /**
     * Starts watching the pods that have all of the given labels. Returns immediately, even while
     * the API server is unreachable.
     */
    public KubernetesPods(KubernetesClient client, String namespace, Map<String, String> labels) {
        this.client = client;
        this.namespace = namespace;
        this.pods =
                client.pods()
                        .inNamespace(namespace)
                        .withLabels(labels)
                        .runnableInformer(0)
                        .exceptionHandler((started, problem) -> true);
        pods.start();
    }

    @Override
    public Optional<Labels> labels(String node) throws IOException {
        return pod(node).map(KubernetesPods::labels);
    }

    private static Labels labels(Pod pod) {
        Map<String, String> all = pod.getMetadata().getLabels();
        return all == null
                ? new Labels(null, false)
                : new Labels(all.get(ROLE), "yes".equals(all.get(READS)));
    }

    @Override
    public void setLabels(String node, Labels labels) throws IOException {
        Map<String, @Nullable String> changes = new HashMap<>();
        changes.put(ROLE, labels.role());
        changes.put(READS, labels.reads() ? "yes" : null);
        patchLabels(node, changes);
    }

    @Override
    public Optional<String> host(String node) throws IOException {
        return pod(node).map(pod -> pod.getSpec().getNodeName());
    }

    /**
     * Returns the Kubernetes node and the zone that a node's pod was last seen in. Does not block.
     */
    public List<String> failureDomains(String node) {
        return failureDomains(node, pods.getStore().list());
    }

    /**
     * A zone counts only if some pod is in another one. Otherwise it would explain every failure.
     */
    static List<String> failureDomains(String node, List<Pod> all) {
        Pod pod =
                all.stream()
                        .filter(one -> one.getMetadata().getName().equals(node))
                        .findAny()
                        .orElse(null);
        if (pod == null || pod.getSpec().getNodeName() == null) {
            return List.of();
        }
        String host = "host/" + pod.getSpec().getNodeName();
        return zone(pod)
                .filter(zone ->
                        all.stream()
                                .flatMap(other -> zone(other).stream())
                                .anyMatch(other -> !other.equals(zone)))
                .map(zone -> List.of(host, "zone/" + zone))
                .orElse(List.of(host));
    }

    private static Optional<String> zone(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getLabels()).map(labels -> labels.get(ZONE));
    }

    @Override
    public PoolPods pools() {
        return new KubernetesPoolPods(client, namespace, this);
    }

    /** Sets labels of a pod, if it exists. A null value removes the label. */
    void patchLabels(String name, Map<String, @Nullable String> changes) throws IOException {
        Optional<Pod> pod = pod(name);
        if (pod.isEmpty()) {
            return;
        }
        ObjectNode patch = Json.mapper().createObjectNode();
        ObjectNode metadata = patch.putObject("metadata");
        // With the UID, the patch is rejected if the pod has been replaced in the meantime.
        metadata.put("uid", pod.get().getMetadata().getUid());
        ObjectNode labels = metadata.putObject("labels");
        changes.forEach((key, value) -> labels.put(key, value));
        try {
            client.pods()
                    .inNamespace(namespace)
                    .withName(name)
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
        } catch (KubernetesClientException e) {
            throw new IOException(message(e), e);
        }
    }

    @Override
    public Optional<String> unavailableReason() {
        return Optional.empty();
    }

    @Override
    public Duration maxDuration() {
        return REPLACEMENT_TIMEOUT;
    }

    /**
     * Restarts a node by deleting its pod, and waits for the StatefulSet to create a new one, which
     * happens once the old pod has terminated.
     */
    @Override
    public Optional<String> run(ClusterSpec.Node node) {
        try {
            String old = pod(node.name()).map(KubernetesPods::uid).orElse(null);
            if (old == null) {
                return Optional.of("there is no pod " + node.name());
            }
            client.pods().inNamespace(namespace).withName(node.name()).delete();
            boolean replaced =
                    Wait.every(POLL_INTERVAL)
                            .until(
                                    REPLACEMENT_TIMEOUT,
                                    () ->
                                            !pod(node.name())
                                                    .map(KubernetesPods::uid)
                                                    .orElse(old)
                                                    .equals(old));
            return replaced
                    ? Optional.empty()
                    : Optional.of("the deleted pod was not replaced in time");
        } catch (KubernetesClientException e) {
            return Optional.of("its pod could not be deleted: " + message(e));
        } catch (IOException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    Optional<Pod> pod(String name) throws IOException {
        if (!pods.hasSynced()) {
            throw new IOException(
                    "cannot list the pods in namespace "
                            + namespace
                            + "; the coordinators' service account needs the permissions get, list, watch, patch and"
                            + " delete for pods in that namespace");
        }
        return Optional.ofNullable(pods.getStore().getByKey(namespace + "/" + name));
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }

    static @Nullable String message(KubernetesClientException e) {
        return e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage();
    }

    @Override
    public void close() {
        pods.stop();
    }
}

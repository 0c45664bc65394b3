package io.pgbaton.coordinator.kubernetes;

import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds and watches the Kubernetes pods of each cluster. Thread-safe. */
public final class PodDirectory implements AutoCloseable {

    /**
     * The host name of a node that the operator has created: the pod's Service and its namespace.
     */
    private static final Pattern OPERATOR_HOST = Pattern.compile("[a-z0-9-]+\\.([a-z0-9-]+)\\.svc");

    private static final String CLUSTER_LABEL = "pgbaton.io/cluster";

    private final @Nullable KubernetesClient operatorClient;
    private final @Nullable KubernetesPods ownNamespace;
    private final Map<String, KubernetesPods> byCluster = new ConcurrentHashMap<>();

    private PodDirectory(
            @Nullable KubernetesClient operatorClient, @Nullable KubernetesPods ownNamespace) {
        this.operatorClient = operatorClient;
        this.ownNamespace = ownNamespace;
    }

    /** Returns the directory for a coordinator that does not use Kubernetes. */
    public static PodDirectory none() {
        return new PodDirectory(null, null);
    }

    /** Returns the directory for pods in the coordinator's own namespace. */
    public static PodDirectory inOwnNamespace(KubernetesClient client) {
        warmUp(client);
        return new PodDirectory(null, new KubernetesPods(client, client.getNamespace(), Map.of()));
    }

    /**
     * Returns the directory for the operator's clusters. The namespace comes from the cluster file,
     * not from a label, because anyone can label a pod.
     */
    public static PodDirectory ofOperator(KubernetesClient client) {
        warmUp(client);
        return new PodDirectory(client, null);
    }

    /**
     * Builds the JSON parsers for pods and Services. The first response would otherwise do that on
     * the event loop, and block all connections to the nodes for seconds.
     */
    private static void warmUp(KubernetesClient client) {
        client.getKubernetesSerialization().unmarshal("{}", PodList.class);
        client.getKubernetesSerialization().unmarshal("{}", Service.class);
    }

    /** Returns a cluster's pods, or null if its nodes are not pods. */
    public @Nullable KubernetesPods open(ClusterSpec spec) {
        KubernetesClient client = operatorClient;
        if (client == null) {
            return ownNamespace;
        }
        return spec.nodes().stream()
                .findFirst()
                .map(node -> OPERATOR_HOST.matcher(node.host()))
                .filter(Matcher::matches)
                .map(host ->
                        byCluster.computeIfAbsent(
                                spec.name(),
                                name ->
                                        new KubernetesPods(
                                                client,
                                                host.group(1),
                                                Map.of(CLUSTER_LABEL, name))))
                .orElse(null);
    }

    /** Stops watching the pods of a cluster that is no longer declared. */
    public void forget(String cluster) {
        Optional.ofNullable(byCluster.remove(cluster)).ifPresent(KubernetesPods::close);
    }

    @Override
    public void close() {
        byCluster.values().forEach(KubernetesPods::close);
        if (ownNamespace != null) {
            ownNamespace.close();
        }
    }
}

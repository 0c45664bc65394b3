package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the Helm release that apply to all clusters.
 *
 * @param namespace the namespace of the control plane
 * @param namespaces the namespaces that may have clusters; empty for all
 * @param imagePrefix the part of the images' names before the last slash
 * @param architecture the processor architecture of the images; empty if they run on any host
 * @param etcd the URLs of the etcd members
 * @param networkPolicies whether each cluster gets a NetworkPolicy
 * @param metricsFrom the clients that this policy allows to read the metrics
 */
public record Installation(
        String namespace,
        List<String> namespaces,
        String imagePrefix,
        String imageTag,
        String architecture,
        String pullPolicy,
        List<String> pullSecrets,
        List<String> etcd,
        boolean networkPolicies,
        List<NetworkPolicyPeer> metricsFrom) {

    /** The vantages of the chart's health-monitors. */
    public static final List<String> VANTAGES = List.of("a", "b", "c");

    /** Returns whether the operator has its permissions in a namespace. */
    public boolean manages(String other) {
        return namespaces.isEmpty() || namespaces.contains(other);
    }

    /** Returns the metadata of one of the operator's objects in the control plane's namespace. */
    public ObjectMeta metadata(String name) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(namespace)
                .addToLabels("app.kubernetes.io/managed-by", "pgbaton")
                .build();
    }

    String image(String name, @Nullable String tag) {
        return imagePrefix + "/" + name + ":" + (tag == null ? imageTag : tag);
    }
}

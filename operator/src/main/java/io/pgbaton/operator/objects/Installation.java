package io.pgbaton.operator.objects;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the Helm release that apply to all clusters.
 *
 * @param namespace the namespace of the control plane
 * @param imagePrefix the part of the images' names before the last slash
 * @param etcd the URLs of the etcd members
 */
public record Installation(
        String namespace,
        String imagePrefix,
        String imageTag,
        String pullPolicy,
        List<String> pullSecrets,
        List<String> etcd) {

    /** The vantages of the chart's health-monitors. */
    public static final List<String> VANTAGES = List.of("a", "b", "c");

    String image(String name, @Nullable String tag) {
        return imagePrefix + "/" + name + ":" + (tag == null ? imageTag : tag);
    }
}

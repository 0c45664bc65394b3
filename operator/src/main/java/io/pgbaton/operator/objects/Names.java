package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.operations.access.Sha256;
import io.pgbaton.operator.resource.BatonCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The names of a resource's objects, hosts and etcd users. They are stored in volumes and in etcd,
 * so they must never change.
 */
public record Names(String namespace, String name) {

    /**
     * The label that identifies the cluster to which an object belongs. Its value is {@link
     * #cluster}.
     */
    public static final String CLUSTER_LABEL = "pgbaton.io/cluster";

    public static final String COMPONENT_LABEL = "app.kubernetes.io/name";
    public static final String POSTGRES = "postgres";
    public static final String PGBOUNCER = "pgbouncer";
    public static final String SCHEDULER = "backup-scheduler";

    /**
     * Leaves room for the hash and for a suffix within the 64 characters of a certificate's common
     * name.
     */
    private static final int READABLE_LENGTH = 47;

    public static Names of(BatonCluster resource) {
        return new Names(resource.getMetadata().getNamespace(), resource.getMetadata().getName());
    }

    /**
     * Returns the cluster's name in etcd. Without the hash, the resources a-b/c and a/b-c would
     * have the same one.
     */
    public String cluster() {
        String readable = namespace + "-" + name;
        String hash = Sha256.of(namespace + "/" + name);
        // Many names have the same beginning, so a shortened one needs a hash that is too long to
        // be matched on purpose.
        return readable.length() <= READABLE_LENGTH
                ? readable + "-" + hash.substring(0, 8)
                : readable.substring(0, 31) + "-" + hash.substring(0, 24);
    }

    /** Returns the name of the object with this suffix, such as {@code orders-rw}. */
    public String object(String suffix) {
        return name + "-" + suffix;
    }

    /** Returns the name of the pools' StatefulSet and headless Service. */
    public String pools() {
        return object("pool");
    }

    public String pool(int number) {
        return pools() + "-" + number;
    }

    /** Returns the host name of a Service, which resolves in every namespace. */
    public String host(String service) {
        return service + "." + namespace + ".svc";
    }

    public String poolHost(int number) {
        return pool(number) + "." + host(pools());
    }

    /** Returns the names by which applications may reach a Service. */
    public List<String> clientNames(String service) {
        return List.of(
                service,
                service + "." + namespace,
                host(service),
                host(service) + ".cluster.local");
    }

    public String nodeUser() {
        return cluster() + ".nodes";
    }

    public String backupUser() {
        return cluster() + ".backups";
    }

    public String poolUser() {
        return cluster() + ".pools";
    }

    /**
     * Returns the file name of a role's password. It is unique among all clusters, because the
     * shared services have them in one directory.
     */
    public String passwordFile(String role) {
        return cluster() + "." + role;
    }

    /**
     * Returns the include file that the pool-configurator writes. pgbaton requires a different path
     * for each cluster.
     */
    public String fragment() {
        return "/run/pgbouncer/" + cluster() + ".ini";
    }

    /** Returns the pods of one component. */
    public static List<Pod> podsOf(String component, List<Pod> pods) {
        return pods.stream()
                .filter(pod -> component.equals(pod.getMetadata().getLabels().get(COMPONENT_LABEL)))
                .toList();
    }

    /** Returns the labels of all of the cluster's objects. */
    public Map<String, String> labels() {
        return new TreeMap<>(
                Map.of(
                        CLUSTER_LABEL,
                        cluster(),
                        "app.kubernetes.io/instance",
                        name,
                        "app.kubernetes.io/managed-by",
                        "pgbaton"));
    }

    /** Returns the labels that select the cluster's pods of one component. */
    public Map<String, String> selector(String component) {
        return new TreeMap<>(Map.of(CLUSTER_LABEL, cluster(), COMPONENT_LABEL, component));
    }
}

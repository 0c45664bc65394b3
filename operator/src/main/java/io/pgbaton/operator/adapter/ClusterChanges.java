package io.pgbaton.operator.adapter;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.mirror.EtcdMirror;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches etcd and the clusters' pods, and tells without a request whether a cluster changed. */
public final class ClusterChanges implements AutoCloseable {

    private static final String BY_CLUSTER = "cluster";

    private final EtcdMirror keys;
    private final SharedIndexInformer<Pod> pods;

    /**
     * Starts the watches in the background.
     *
     * @param label the label that has the name of a pod's cluster
     */
    public ClusterChanges(Store store, KubernetesClient client, String label) {
        this.keys = new EtcdMirror(store);
        this.pods =
                client.pods()
                        .inAnyNamespace()
                        .withLabel(label)
                        .runnableInformer(0)
                        .itemStore(
                                new ReducedStateItemStore<>(
                                        ReducedStateItemStore.NAME_KEY_STATE,
                                        Pod.class,
                                        client.getKubernetesSerialization(),
                                        "metadata.labels"))
                        .exceptionHandler((_, _) -> true)
                        .addIndexers(
                                Map.of(
                                        BY_CLUSTER,
                                        pod ->
                                                List.of(
                                                        pod.getMetadata()
                                                                .getLabels()
                                                                .getOrDefault(label, ""))));
        keys.start();
        var _ = pods.start();
    }

    /**
     * Returns the current versions of a cluster's keys and pods, or empty while a watch is
     * interrupted.
     */
    public Optional<Set<String>> versions(String cluster) {
        if (!keys.isReachable() || !pods.isWatching()) {
            return Optional.empty();
        }
        Stream<String> ofKeys =
                Stream.of(
                                Key.clusterPrefix(cluster),
                                Key.poolsPrefix(cluster),
                                Key.alertsPrefix(cluster),
                                BackupKeys.prefix(cluster),
                                Key.monitorsPrefix())
                        .flatMap(prefix -> keys.entriesWithPrefix(prefix).stream())
                        .map(entry -> entry.path() + "@" + entry.modRevision());
        Stream<String> ofPods =
                pods.getIndexer().byIndex(BY_CLUSTER, cluster).stream()
                        .map(Pod::getMetadata)
                        .map(pod -> pod.getName() + "@" + pod.getResourceVersion());
        return Optional.of(Stream.concat(ofKeys, ofPods).collect(Collectors.toSet()));
    }

    @Override
    public void close() {
        pods.close();
        keys.close();
    }
}

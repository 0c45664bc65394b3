package io.pgbaton.operator.adapter;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.pgbaton.operator.placement.Host;
import io.pgbaton.operator.placement.Placement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches the Kubernetes nodes and the control plane's pods. Thread-safe. */
public final class HostWatch implements AutoCloseable {

    private final KubernetesClient client;
    private final SharedIndexInformer<Node> nodes;
    private final SharedIndexInformer<Pod> controlPlane;

    /**
     * Drops the two largest parts of each node, which would fill the heap in a large Kubernetes
     * cluster.
     */
    private static final class SmallNodes extends BasicItemStore<Node> {

        SmallNodes() {
            super(Cache::metaNamespaceKeyFunc);
        }

        @Override
        public Node put(String key, Node node) {
            node.getMetadata().setManagedFields(List.of());
            node.getStatus().setImages(List.of());
            return super.put(key, node);
        }
    }

    /** Starts the watches in the background. */
    public HostWatch(KubernetesClient client, String namespace) {
        this.client = client;
        this.nodes =
                client.nodes()
                        .runnableInformer(0)
                        .itemStore(new SmallNodes())
                        .exceptionHandler((_, _) -> true);
        this.controlPlane =
                client.pods()
                        .inNamespace(namespace)
                        .withLabel("app.kubernetes.io/part-of", "pgbaton")
                        .runnableInformer(0)
                        .exceptionHandler((_, _) -> true);
        var _ = nodes.start();
        var _ = controlPlane.start();
    }

    /** Returns what the watches have last seen, or empty until they have started. */
    public Optional<Placement> placement() {
        return nodes.hasSynced() && controlPlane.hasSynced()
                ? Optional.of(
                        new Placement(
                                nodes.getStore().list().stream()
                                        .map(Host::new)
                                        .collect(Collectors.toMap(Host::name, host -> host)),
                                controlPlane.getStore().list()))
                : Optional.empty();
    }

    /** Returns a value that changes with the control plane's pods. */
    public Set<String> version() {
        return controlPlane.getStore().list().stream()
                .map(pod -> pod.getMetadata().getResourceVersion())
                .collect(Collectors.toSet());
    }

    /** Returns whether a host can attach the pod's volumes, and has room for its requests. */
    public boolean fits(Pod pod, Host host) {
        return pod.getSpec().getVolumes().stream()
                        .map(Volume::getPersistentVolumeClaim)
                        .filter(Objects::nonNull)
                        .allMatch(claim -> canAttach(host, pod.getMetadata().getNamespace(), claim))
                && host.hasRoomFor(Stream.concat(Stream.of(pod), runningOn(host)).toList());
    }

    private boolean canAttach(
            Host host, String namespace, PersistentVolumeClaimVolumeSource source) {
        return Optional.ofNullable(
                        client.persistentVolumeClaims()
                                .inNamespace(namespace)
                                .withName(source.getClaimName())
                                .get())
                .map(claim -> claim.getSpec().getVolumeName())
                .map(name -> client.persistentVolumes().withName(name).get())
                .map(volume ->
                        Optional.ofNullable(volume.getSpec().getNodeAffinity())
                                .map(VolumeNodeAffinity::getRequired)
                                .map(host::matches)
                                // A hostPath volume can be mounted everywhere, but has its
                                // data on one host.
                                .orElse(volume.getSpec().getHostPath() == null))
                .orElse(false);
    }

    private Stream<Pod> runningOn(Host host) {
        return client
                .pods()
                .inAnyNamespace()
                .withField("spec.nodeName", host.name())
                .list()
                .getItems()
                .stream()
                .filter(pod ->
                        !List.of("Succeeded", "Failed").contains(pod.getStatus().getPhase()));
    }

    @Override
    public void close() {
        nodes.close();
        controlPlane.close();
    }
}

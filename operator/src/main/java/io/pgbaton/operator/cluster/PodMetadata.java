package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.placement.Host;
import io.pgbaton.operator.placement.Placement;
import io.pgbaton.operator.status.PodResults;
import java.util.List;
import java.util.Map;

/** Maintains the labels and annotations that the operator adds to one cluster's running pods. */
final class PodMetadata {

    private static final String FILES = "pgbaton.io/files";

    private final KubernetesObjects objects;

    PodMetadata(KubernetesObjects objects) {
        this.objects = objects;
    }

    /** Copies each pod's zone from its Kubernetes node, for the coordinators' fleet budget. */
    void labelZones(List<Pod> pods, Placement placement) {
        for (Pod pod : pods) {
            if (!pod.isMarkedForDeletion()
                    && !pod.getMetadata().getLabels().containsKey(Host.ZONE)) {
                placement
                        .zone(pod)
                        .ifPresent(zone ->
                                objects.patch(
                                        pod,
                                        Map.of(
                                                "metadata",
                                                Map.of("labels", Map.of(Host.ZONE, zone)))));
            }
        }
    }

    /**
     * Makes the pods use a new version of their mounted files without delay. The kubelet refreshes
     * a pod's volumes when the pod changes. A pod that has failed to create the database is
     * replaced, because its next attempt could be five minutes away.
     */
    void refreshFiles(List<Pod> pods, String version, boolean adopted) {
        for (Pod pod : pods) {
            String previous = pod.getMetadata().getAnnotations().get(FILES);
            if (pod.isMarkedForDeletion() || version.equals(previous)) {
                continue;
            }
            if (previous != null && !adopted && waitsToInitializeAgain(pod)) {
                objects.client().resource(pod).delete();
            } else {
                objects.annotate(pod, FILES, version);
            }
        }
    }

    private static boolean waitsToInitializeAgain(Pod pod) {
        return PodResults.initializationError(pod).isPresent()
                && pod.getStatus().getContainerStatuses().stream()
                        .anyMatch(container -> container.getState().getRunning() == null);
    }
}

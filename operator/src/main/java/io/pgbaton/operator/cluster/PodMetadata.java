package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.status.PodResults;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Maintains the labels and annotations that the operator adds to one cluster's running pods. Used
 * by one thread at a time.
 */
final class PodMetadata {

    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String FILES = "pgbaton.io/files";

    private final KubernetesObjects objects;
    private final Set<String> podsWithoutZone = new HashSet<>();

    PodMetadata(KubernetesObjects objects) {
        this.objects = objects;
    }

    /** Copies each pod's zone from its Kubernetes node, for the coordinators' fleet budget. */
    void labelZones(List<Pod> pods) {
        podsWithoutZone.retainAll(pods.stream().map(pod -> pod.getMetadata().getUid()).toList());
        for (Pod pod : pods) {
            ObjectMeta metadata = pod.getMetadata();
            String host = pod.getSpec().getNodeName();
            if (pod.isMarkedForDeletion()
                    || host == null
                    || metadata.getLabels().containsKey(ZONE)
                    || podsWithoutZone.contains(metadata.getUid())) {
                continue;
            }
            Optional<String> zone =
                    Optional.ofNullable(objects.client().nodes().withName(host).get())
                            .map(node -> node.getMetadata().getLabels().get(ZONE));
            if (zone.isPresent()) {
                objects.patch(pod, Map.of("metadata", Map.of("labels", Map.of(ZONE, zone.get()))));
            } else {
                podsWithoutZone.add(metadata.getUid());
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

package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.NotAccepted;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The PersistentVolumeClaims of a cluster's nodes. The operator never deletes one. */
record Volumes(KubernetesObjects objects, List<PersistentVolumeClaim> claims) {

    /**
     * Marks the claims of a cluster that has had a primary. Unlike etcd's record, the mark lasts as
     * long as the data.
     */
    private static final String HAS_DATA = "pgbaton.io/has-data";

    /**
     * Reads the claims that the cluster's StatefulSet would use.
     *
     * @throws NotAccepted if one of them belongs to something else
     */
    static Volumes of(KubernetesObjects objects, Blueprint blueprint) {
        Names names = blueprint.names();
        Set<String> own =
                IntStream.range(0, BatonClusterSpec.MOST_PODS)
                        .mapToObj(number -> "data-" + names.node(number))
                        .collect(Collectors.toSet());
        List<PersistentVolumeClaim> claims =
                objects
                        .client()
                        .persistentVolumeClaims()
                        .inNamespace(names.namespace())
                        .list()
                        .getItems()
                        .stream()
                        .filter(claim -> own.contains(claim.getMetadata().getName()))
                        .toList();
        for (PersistentVolumeClaim claim : claims) {
            if (!names.cluster().equals(claim.getMetadata().getLabels().get(Names.CLUSTER_LABEL))) {
                throw new NotAccepted(
                        "NameConflict",
                        "PersistentVolumeClaim %s exists and was not created for this cluster; give the cluster another name"
                                .formatted(claim.getMetadata().getName()));
            }
        }
        return new Volumes(objects, claims);
    }

    /** Returns whether a node's claim was created after a time. */
    static boolean isNewerThan(KubernetesObjects objects, Names names, String node, Instant time) {
        PersistentVolumeClaim claim =
                objects.client()
                        .persistentVolumeClaims()
                        .inNamespace(names.namespace())
                        .withName("data-" + node)
                        .get();
        return claim != null
                && Instant.parse(claim.getMetadata().getCreationTimestamp()).isAfter(time);
    }

    boolean exist() {
        return !claims.isEmpty();
    }

    boolean haveData() {
        return claims.stream()
                .anyMatch(claim -> claim.getMetadata().getAnnotations().containsKey(HAS_DATA));
    }

    /** Protects the claims from ArgoCD, and records on them whether the cluster has data. */
    void annotate(boolean hasData) {
        Map<String, String> annotations = new TreeMap<>(Blueprint.NOT_PRUNED);
        if (hasData) {
            annotations.put(HAS_DATA, "yes");
        }
        claims.forEach(claim -> objects.ensureAnnotations(claim, annotations));
    }

    boolean anyBeingDeleted() {
        return claims.stream().anyMatch(HasMetadata::isMarkedForDeletion);
    }

    /** Enlarges the bound claims that are too small, and returns why that failed, if it did. */
    Optional<NotAccepted> enlargeTo(Quantity size) {
        for (PersistentVolumeClaim claim : claims) {
            if ("Bound".equals(claim.getStatus().getPhase())
                    && size.compareTo(claim.getSpec().getResources().getRequests().get("storage"))
                            > 0) {
                try {
                    objects.patch(
                            claim,
                            Map.of(
                                    "spec",
                                    Map.of(
                                            "resources",
                                            Map.of(
                                                    "requests",
                                                    Map.of("storage", size.toString())))));
                } catch (KubernetesClientException e) {
                    return Optional.of(
                            new NotAccepted(
                                    "VolumeNotEnlarged",
                                    KubernetesObjects.message(e)
                                            + "; allow volume expansion in the storage class, or set spec.storage.size back"));
                }
            }
        }
        return Optional.empty();
    }

    boolean has(String node) {
        return claims.stream()
                .anyMatch(claim -> claim.getMetadata().getName().equals("data-" + node));
    }
}

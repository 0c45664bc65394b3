package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.Side;
import io.pgbaton.operator.objects.Sides;
import io.pgbaton.operator.resource.NotAccepted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The PersistentVolumeClaims of a cluster's nodes. The operator never deletes one. */
record Volumes(KubernetesObjects objects, List<PersistentVolumeClaim> claims) {

    /**
     * Marks the claims of a cluster that has had a primary. Unlike etcd's record, the mark lasts as
     * long as the data.
     */
    private static final String HAS_DATA = "pgbaton.io/has-data";

    /** The major version of a claim's data. */
    private static final String VERSION = "pgbaton.io/postgres";

    /** Marks the claims of a side that a major upgrade has removed. */
    private static final String RETIRED = "pgbaton.io/retired";

    private static final String PREFIX = "data-";

    /**
     * Reads the claims of the cluster's nodes, on any side.
     *
     * @throws NotAccepted if one that the original side would use belongs to something else
     */
    static Volumes of(KubernetesObjects objects, Names names) {
        return of(objects, new Side(names, Side.UNSTATED, true));
    }

    /**
     * Reads the claims of the cluster's nodes, on any side.
     *
     * @throws NotAccepted if one that this side would use belongs to something else
     */
    static Volumes of(KubernetesObjects objects, Side needed) {
        Names names = needed.names();
        List<PersistentVolumeClaim> own = new ArrayList<>();
        for (PersistentVolumeClaim claim :
                objects.client()
                        .persistentVolumeClaims()
                        .inNamespace(names.namespace())
                        .list()
                        .getItems()) {
            boolean labeled =
                    names.cluster()
                            .equals(claim.getMetadata().getLabels().get(Names.CLUSTER_LABEL));
            if (labeled && Side.ofNode(names, node(claim), Side.UNSTATED).isPresent()) {
                own.add(claim);
            } else if (needed.has(node(claim))) {
                throw new NotAccepted(
                        "NameConflict",
                        "PersistentVolumeClaim %s exists and was not created for this cluster; give the cluster another name"
                                .formatted(claim.getMetadata().getName()));
            }
        }
        return new Volumes(objects, own);
    }

    /** Returns the node that a claim would belong to, or an empty string. */
    private static String node(PersistentVolumeClaim claim) {
        String name = claim.getMetadata().getName();
        return name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : "";
    }

    /** Returns the major version of the original side's data, if its claims record one. */
    Optional<Integer> originalVersion(Names names) {
        Side original = new Side(names, Side.UNSTATED, true);
        return claims.stream()
                .filter(claim -> original.has(node(claim)))
                .flatMap(claim ->
                        Stream.ofNullable(claim.getMetadata().getAnnotations().get(VERSION)))
                .filter(version -> version.matches("\\d\\d"))
                .map(Integer::valueOf)
                .findFirst();
    }

    /** Returns whether a side has a claim, other than those that an upgrade has left behind. */
    boolean inUse(Side side) {
        return claims.stream()
                .anyMatch(claim ->
                        side.has(node(claim))
                                && !"yes"
                                        .equals(claim.getMetadata().getAnnotations().get(RETIRED)));
    }

    /** Returns the names of the claims that belong to none of these sides. */
    List<String> outside(Sides sides) {
        return claims.stream()
                .filter(claim -> sideOf(claim, sides).isEmpty())
                .map(claim -> claim.getMetadata().getName())
                .toList();
    }

    private static Optional<Side> sideOf(PersistentVolumeClaim claim, Sides sides) {
        return sides.all().stream().filter(side -> side.has(node(claim))).findAny();
    }

    /** Returns whether a node's claim was created after a time. */
    static boolean isNewerThan(KubernetesObjects objects, Names names, String node, Instant time) {
        PersistentVolumeClaim claim =
                objects.client()
                        .persistentVolumeClaims()
                        .inNamespace(names.namespace())
                        .withName(PREFIX + node)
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

    /** Protects the claims from ArgoCD, and records on them which data the cluster has. */
    void annotate(boolean hasData, Sides sides) {
        for (PersistentVolumeClaim claim : claims) {
            Map<String, String> annotations = new TreeMap<>(Blueprint.NOT_PRUNED);
            if (hasData) {
                Optional<Side> side = sideOf(claim, sides);
                annotations.put(HAS_DATA, "yes");
                annotations.put(RETIRED, side.isEmpty() ? "yes" : "no");
                side.ifPresent(used -> annotations.put(VERSION, String.valueOf(used.version())));
            }
            objects.ensureAnnotations(claim, annotations);
        }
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
                .anyMatch(claim -> claim.getMetadata().getName().equals(PREFIX + node));
    }
}

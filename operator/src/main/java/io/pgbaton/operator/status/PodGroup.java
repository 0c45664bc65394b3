package io.pgbaton.operator.status;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.pgbaton.operator.objects.Pods;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The pods of one StatefulSet.
 *
 * @param replicas the number of pods that the StatefulSet should have
 * @param settled whether the StatefulSet's controller has seen the current template, so that a new
 *     pod would use it
 */
public record PodGroup(int replicas, boolean settled, List<Member> members) {

    public static final PodGroup NONE = new PodGroup(0, false, List.of());

    /**
     * One pod.
     *
     * @param unstarted whether the pod is still Pending, for example because no host has room for
     *     it
     * @param changed whether the resource was edited in a way that needs a new pod
     * @param olderTemplate whether the pod differs from the template for any reason, including an
     *     upgrade of the operator
     */
    public record Member(
            String name,
            boolean ready,
            boolean unstarted,
            boolean terminating,
            boolean changed,
            boolean olderTemplate) {}

    public static PodGroup of(StatefulSet set, List<Pod> pods) {
        StatefulSetStatus status = set.getStatus();
        boolean settled =
                status != null
                        && set.getMetadata().getGeneration().equals(status.getObservedGeneration());
        String hash =
                set.getSpec().getTemplate().getMetadata().getAnnotations().get(Pods.SPEC_HASH);
        List<Member> members =
                pods.stream()
                        .filter(pod ->
                                pod.getMetadata()
                                        .getLabels()
                                        .entrySet()
                                        .containsAll(
                                                set.getSpec()
                                                        .getSelector()
                                                        .getMatchLabels()
                                                        .entrySet()))
                        .map(pod ->
                                new Member(
                                        pod.getMetadata().getName(),
                                        Readiness.isPodReady(pod) && !pod.isMarkedForDeletion(),
                                        pod.getStatus().getPhase().equals("Pending"),
                                        pod.isMarkedForDeletion(),
                                        !Objects.equals(
                                                hash,
                                                pod.getMetadata()
                                                        .getAnnotations()
                                                        .get(Pods.SPEC_HASH)),
                                        settled
                                                && !Objects.equals(
                                                        set.getStatus().getUpdateRevision(),
                                                        pod.getMetadata()
                                                                .getLabels()
                                                                .get("controller-revision-hash"))))
                        .sorted(Comparator.comparing(Member::name))
                        .toList();
        return new PodGroup(set.getSpec().getReplicas(), settled, members);
    }

    /** Returns the names of the pods that match. */
    public List<String> names(Predicate<Member> which) {
        return members.stream().filter(which).map(Member::name).toList();
    }

    /** Returns whether exactly the wanted pods exist, and all are ready. */
    public boolean complete() {
        return settled && members.size() == replicas && members.stream().allMatch(Member::ready);
    }
}

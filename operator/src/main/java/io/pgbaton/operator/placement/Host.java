package io.pgbaton.operator.placement;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes node, with those rules of the scheduler that decide whether a pod can move to it.
 */
public record Host(Node node) {

    public static final String ZONE = "topology.kubernetes.io/zone";

    public String name() {
        return node.getMetadata().getName();
    }

    public Optional<String> zone() {
        return Optional.ofNullable(labels().get(ZONE));
    }

    boolean runs(Pod pod) {
        return name().equals(pod.getSpec().getNodeName());
    }

    /** Returns whether the pod's node selector and node affinity allow this host. */
    boolean suits(Pod pod) {
        return labels().entrySet().containsAll(pod.getSpec().getNodeSelector().entrySet())
                && Optional.ofNullable(pod.getSpec().getAffinity())
                        .map(Affinity::getNodeAffinity)
                        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                        .map(this::matches)
                        .orElse(true);
    }

    /** Returns whether the pod could be scheduled here now, apart from its volumes and requests. */
    boolean accepts(Pod pod) {
        return suits(pod)
                && Readiness.isNodeReady(node)
                && !Boolean.TRUE.equals(node.getSpec().getUnschedulable())
                && node.getSpec().getTaints().stream()
                        .filter(taint -> !taint.getEffect().equals("PreferNoSchedule"))
                        .allMatch(taint ->
                                pod.getSpec().getTolerations().stream()
                                        .anyMatch(one -> tolerates(one, taint)));
    }

    /** Returns whether the host has CPU and memory for these pods' requests. */
    public boolean hasRoomFor(List<Pod> pods) {
        return Stream.of("cpu", "memory")
                .allMatch(resource ->
                        requested(pods, resource)
                                        .compareTo(
                                                amount(
                                                        node.getStatus()
                                                                .getAllocatable()
                                                                .get(resource)))
                                <= 0);
    }

    /** Returns whether the host matches a node affinity. A comparison of numbers never matches. */
    public boolean matches(NodeSelector selector) {
        return selector.getNodeSelectorTerms().stream()
                .anyMatch(term ->
                        term.getMatchExpressions().stream()
                                        .allMatch(one -> holds(one, labels().get(one.getKey())))
                                && term.getMatchFields().stream()
                                        .allMatch(one -> holds(one, name())));
    }

    private Map<String, String> labels() {
        return node.getMetadata().getLabels();
    }

    private static boolean holds(NodeSelectorRequirement requirement, @Nullable String value) {
        return switch (requirement.getOperator()) {
            case "In" -> value != null && requirement.getValues().contains(value);
            case "NotIn" -> value == null || !requirement.getValues().contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> false;
        };
    }

    private static boolean tolerates(Toleration toleration, Taint taint) {
        return (toleration.getEffect() == null || toleration.getEffect().equals(taint.getEffect()))
                && (toleration.getKey() == null || toleration.getKey().equals(taint.getKey()))
                && ("Exists".equals(toleration.getOperator())
                        || Objects.equals(toleration.getValue(), taint.getValue()));
    }

    /** Counts init containers too, because sidecars are among them. */
    private static BigDecimal requested(List<Pod> pods, String resource) {
        return pods.stream()
                .flatMap(pod ->
                        Stream.concat(
                                pod.getSpec().getContainers().stream(),
                                pod.getSpec().getInitContainers().stream()))
                .filter(container -> container.getResources() != null)
                .map(container -> amount(container.getResources().getRequests().get(resource)))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal amount(@Nullable Quantity quantity) {
        return quantity == null ? BigDecimal.ZERO : quantity.getNumericalAmount();
    }
}

package io.pgbaton.operator.status;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.postgres.ExtensionSettings;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the next step that brings a cluster's pods in line with the resource. A running node is
 * restarted only by a request to the coordinator, which checks that this is safe. The primary is
 * last, so a rollout has one switchover.
 *
 * @param primary the recorded primary; null before the cluster is adopted
 * @param blocker why no request should be made now, such as a hold
 * @param pendingParameters the nodes that need a restart for a changed parameter
 * @param limitPending whether one of those parameters is a limit, which can need the primary to
 *     restart first
 * @param parametersApplied whether the coordinator has set the resource's parameters, so that it is
 *     known which need a restart
 * @param keptNodes the nodes that the resource declares
 * @param misplaced a standby that would get a host or zone of its own if its pod were replaced
 */
public record Rollout(
        PodGroup nodes,
        PodGroup pools,
        @Nullable String primary,
        @Nullable String blocker,
        List<String> pendingParameters,
        boolean limitPending,
        boolean parametersApplied,
        List<String> keptNodes,
        @Nullable String misplaced) {

    /** What the operator does next. */
    public sealed interface Step {

        /** Nothing is left to do. */
        record Done() implements Step {}

        record Wait(String why) implements Step {}

        record DeletePod(String pod) implements Step {}

        /**
         * Requests the restart of one node, or of all with pending parameters if the node is null.
         */
        record Restart(@Nullable String node) implements Step {}

        /** Requests the restart of a standby, so that its pod is scheduled again. */
        record Move(String node) implements Step {}

        /** Requests a switchover, because the primary's node is to be removed. */
        record SwitchOver(String to) implements Step {}
    }

    public static Rollout of(
            ClusterStatus status,
            PodResults results,
            PodGroup pools,
            Blueprint blueprint,
            @Nullable String misplaced) {
        List<String> kept = blueprint.sides().active().nodes(blueprint.spec().nodes());
        Topology topology = status.topology();
        ParameterReport parameters = status.parameters();
        List<String> pending = pendingParameters(status);
        return new Rollout(
                results.nodes(),
                pools,
                topology == null ? null : topology.primary(),
                results.rejectedSettings().orElse(blocker(status)),
                pending,
                parameters != null
                        && parameters.nodes().stream()
                                .anyMatch(node ->
                                        !Collections.disjoint(
                                                node.pendingRestart(), Parameters.LIMITS)),
                parameters != null
                        ? reachedAllToRestart(parameters, results.nodes())
                        : ExtensionSettings.others(blueprint.spec().parameters()).isEmpty(),
                kept,
                misplaced);
    }

    /**
     * Returns whether the coordinator has set the parameters on each running node whose pod will be
     * replaced. Any other would need a second restart, and perhaps a second switchover.
     */
    static boolean reachedAllToRestart(ParameterReport report, PodGroup nodes) {
        List<String> toRestart = nodes.names(pod -> pod.ready() && pod.changed());
        return report.nodes().stream()
                .noneMatch(node -> node.unknown() != null && toRestart.contains(node.node()));
    }

    /** Returns the nodes that need a restart for a changed parameter. */
    static List<String> pendingParameters(ClusterStatus status) {
        ParameterReport report = status.parameters();
        return report == null
                ? List.of()
                : report.nodes().stream()
                        .filter(node -> !node.pendingRestart().isEmpty())
                        .map(ParameterReport.Node::node)
                        .toList();
    }

    private static @Nullable String blocker(ClusterStatus status) {
        if (Stream.of(status.restart(), status.switchover(), status.failover(), status.journal())
                .anyMatch(Objects::nonNull)) {
            return "a restart, switchover or failover is in progress";
        }
        Hold hold = status.hold();
        return hold == null
                ? null
                : "the cluster is on hold ("
                        + hold.reason()
                        + "); to continue, run pgbaton release";
    }

    public Step next() {
        Optional<String> stuck = stuckPod(nodes).or(() -> stuckPod(pools));
        if (stuck.isPresent()) {
            return new Step.DeletePod(stuck.get());
        }
        if (primary == null) {
            return new Step.Wait("the cluster is being created");
        }
        if (!parametersApplied) {
            return new Step.Wait("the parameters are being set");
        }
        Optional<Step> request = request(primary);
        List<String> changedPools = pools.names(PodGroup.Member::changed);
        if (request.isEmpty() && changedPools.isEmpty()) {
            return new Step.Done();
        }
        if (blocker != null) {
            return new Step.Wait(blocker);
        }
        if (!nodes.complete() || !pools.complete()) {
            List<String> unready =
                    Stream.of(nodes, pools)
                            .flatMap(group -> group.names(pod -> !pod.ready()).stream())
                            .toList();
            return new Step.Wait(
                    unready.isEmpty()
                            ? "Kubernetes is updating the pods"
                            : "not ready: " + String.join(", ", unready));
        }
        return request.orElseGet(() -> new Step.DeletePod(changedPools.getFirst()));
    }

    /**
     * Returns a pod that fails with the previous values, and would otherwise block the values that
     * repair it. A pod that has started is replaced only while all others are ready, because its
     * replacement may fail too, or while the cluster is being created.
     */
    private Optional<String> stuckPod(PodGroup group) {
        boolean onlyUnready =
                group.members().size() == group.replicas()
                        && group.names(pod -> !pod.ready()).size() == 1;
        return group
                .names(pod ->
                        group.settled()
                                && pod.changed()
                                && !pod.terminating()
                                && (pod.unstarted()
                                        || (!pod.ready()
                                                && (onlyUnready || primary == null)
                                                && !pod.name().equals(primary)
                                                && blocker == null)))
                .stream()
                .findFirst();
    }

    private Optional<Step> request(String current) {
        if (!keptNodes.contains(current)) {
            return Optional.of(new Step.SwitchOver(keptNodes.getFirst()));
        }
        if (limitPending) {
            // The coordinator chooses the order. The new pods also get all other changes.
            return Optional.of(new Step.Restart(null));
        }
        return nodes.names(PodGroup.Member::changed).stream()
                .min(Comparator.comparing(current::equals))
                .<Step>map(Step.Restart::new)
                .or(() ->
                        pendingParameters.isEmpty()
                                ? Optional.empty()
                                : Optional.of(new Step.Restart(null)))
                .or(() -> Optional.ofNullable(misplaced).map(Step.Move::new));
    }
}

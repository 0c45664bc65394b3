package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.requests.RequestFailedException;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.status.Finding;
import io.pgbaton.operator.status.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Carries out the steps of one cluster's rollouts. Used by one thread at a time. */
final class RolloutSteps {

    private static final Logger LOG = Logger.getLogger(RolloutSteps.class);

    private static final String UPDATING = "Updating";

    private final ControlPlane controlPlane;
    private RequestPacing requests = new RequestPacing();
    private @Nullable String lastRequest;

    RolloutSteps(ControlPlane controlPlane) {
        this.controlPlane = controlPlane;
    }

    /**
     * Takes the next step of the rollout, and returns the condition Progressing.
     *
     * @param version identifies the state of the resource, whose change allows a new attempt at
     *     once
     */
    Finding advance(BatonCluster resource, String version, Rollout rollout, List<Pod> pods) {
        Rollout.Step step = rollout.next();
        if (step instanceof Rollout.Step.Done) {
            // The same move after the next drain is not a repeated attempt.
            requests = new RequestPacing();
        }
        return switch (step) {
            case Rollout.Step.Done _ ->
                    controlPlane
                            .authority()
                            .progress()
                            .orElse(Finding.no("UpToDate", "No change is in progress."));
            case Rollout.Step.Wait(String why) ->
                    Finding.yes(
                            rollout.primary() == null ? "Creating" : UPDATING,
                            "Waiting: " + why + ".");
            case Rollout.Step.DeletePod(String name) -> {
                LOG.infof(
                        "deleting outdated pod namespace=%s pod=%s",
                        resource.getMetadata().getNamespace(), name);
                pods.stream()
                        .filter(pod -> pod.getMetadata().getName().equals(name))
                        .forEach(pod -> controlPlane.objects().client().resource(pod).delete());
                yield Finding.yes(UPDATING, "Replacing the pod " + name + ".");
            }
            case Rollout.Step.Restart(String node) ->
                    request(
                            resource,
                            version,
                            step,
                            "Restarting "
                                    + (node == null
                                            ? "the nodes to apply changed parameters"
                                            : node),
                            reason ->
                                    new OperationRequest.Restart(reason, false, node, true, null));
            case Rollout.Step.Move(String node) ->
                    request(
                            resource,
                            version,
                            step,
                            "Restarting "
                                    + node
                                    + " to move it away from another node's host or zone",
                            reason ->
                                    new OperationRequest.Restart(reason, false, node, true, null));
            case Rollout.Step.SwitchOver(String to) ->
                    request(
                            resource,
                            version,
                            step,
                            "Switching over to " + to + " before the primary's node is removed",
                            reason ->
                                    OperationRequest.Switchover.of(reason, false, to, null, null)
                                            .forcedIf(true));
        };
    }

    private Finding request(
            BatonCluster resource,
            String version,
            Rollout.Step step,
            String action,
            Function<@Nullable String, OperationRequest> request) {
        EtcdOperations operations =
                new EtcdOperations(
                        controlPlane.store(), Names.of(resource).cluster(), controlPlane.clock());
        try {
            if (requests.tryAttempt(List.of(version, step), controlPlane.clock().instant())) {
                Requester requester =
                        Declaration.requester(
                                resource,
                                step instanceof Rollout.Step.Move
                                        ? "two nodes share a host or zone"
                                        : "the resource was changed");
                lastRequest =
                        operations
                                .submit(request.apply(requester.reason()), requester.author())
                                .id();
            }
            String failure =
                    Optional.ofNullable(lastRequest)
                            .map(operations::get)
                            .filter(last ->
                                    last.hasEnded() && last.result() != OperationResult.SUCCEEDED)
                            .map(last ->
                                    " The last attempt failed, and will be repeated: "
                                            + last.detail())
                            .orElse("");
            return Finding.yes(UPDATING, action + "." + failure);
        } catch (RequestFailedException e) {
            return Finding.yes(UPDATING, action + " is not possible now: " + e.getMessage());
        }
    }
}

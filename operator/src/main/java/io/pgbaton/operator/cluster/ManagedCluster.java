package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.requests.RequestFailedException;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.StatusReader;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.status.Finding;
import io.pgbaton.operator.status.Observation;
import io.pgbaton.operator.status.PodGroup;
import io.pgbaton.operator.status.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles one resource repeatedly: applies it, advances its rollout, and observes it. Used by
 * one thread at a time.
 */
public final class ManagedCluster {

    private static final Logger LOG = Logger.getLogger(ManagedCluster.class);

    /**
     * The interval at which an unchanged resource is applied again, to replace deleted objects and
     * renew certificates.
     */
    private static final Duration REAPPLY = Duration.ofMinutes(1);

    private static final String UPDATING = "Updating";
    private static final String ZONE = "topology.kubernetes.io/zone";

    private final ControlPlane plane;
    private final Backoff requests = new Backoff();
    private final Set<String> podsWithoutZone = new HashSet<>();
    private @Nullable Applied applied;
    private @Nullable String lastRequest;

    private record Applied(String version, Instant at, Finding result) {}

    public ManagedCluster(ControlPlane plane) {
        this.plane = plane;
    }

    public Observation reconcile(BatonCluster resource) {
        Names names = Names.of(resource);
        Finding accepted = apply(resource);
        List<Pod> pods =
                plane.objects()
                        .pods(names.namespace(), Map.of(Names.CLUSTER_LABEL, names.cluster()));
        PodGroup nodes = group(names, names.name(), pods);
        PodGroup pools = group(names, names.pools(), pods);
        Finding unavailable =
                Finding.unknown(
                        "NotDeclared",
                        "The cluster is not declared in etcd; see the condition Accepted.");
        try {
            labelZones(pods);
            if (DeclaredFile.of(plane.store(), names.cluster()).current().isPresent()) {
                ClusterStatus status =
                        new StatusReader(plane.monitors(), plane.clock().instant())
                                .read(plane.store(), names.cluster());
                return new Observation(
                        accepted,
                        nodes,
                        pools,
                        status,
                        unavailable,
                        advance(resource, Rollout.of(status, nodes, pools, resource), pods));
            }
        } catch (StoreUnavailable e) {
            unavailable =
                    Finding.unknown(
                            "EtcdUnavailable",
                            "etcd is unavailable, so no failover is possible and the cluster's state is unknown.");
        } catch (RuntimeException e) {
            unavailable =
                    Finding.unknown(
                            "OperatorError",
                            "The operator cannot observe or update the cluster: " + e.getMessage());
        }
        return new Observation(accepted, nodes, pools, null, unavailable, unavailable);
    }

    private Finding apply(BatonCluster resource) {
        Instant now = plane.clock().instant();
        Applied last = applied;
        if (last == null
                || !last.version().equals(version(resource))
                || !last.result().isTrue()
                || now.isAfter(last.at().plus(REAPPLY))) {
            last =
                    new Applied(
                            version(resource),
                            now,
                            new Provisioning(plane, new Blueprint(resource, plane.installation()))
                                    .run());
            applied = last;
        }
        return last.result();
    }

    private static String version(BatonCluster resource) {
        return resource.getMetadata().getGeneration()
                + "/"
                + resource.restartMark()
                + "/"
                + resource.recoveryRequested();
    }

    private PodGroup group(Names names, String name, List<Pod> pods) {
        StatefulSet set =
                plane.objects()
                        .client()
                        .apps()
                        .statefulSets()
                        .inNamespace(names.namespace())
                        .withName(name)
                        .get();
        return set == null
                        || !names.cluster()
                                .equals(set.getMetadata().getLabels().get(Names.CLUSTER_LABEL))
                ? PodGroup.NONE
                : PodGroup.of(set, pods);
    }

    /** Copies each pod's zone from its Kubernetes node, for the coordinators' fleet budget. */
    private void labelZones(List<Pod> pods) {
        podsWithoutZone.retainAll(pods.stream().map(pod -> pod.getMetadata().getUid()).toList());
        for (Pod pod : pods) {
            ObjectMeta metadata = pod.getMetadata();
            if (pod.isMarkedForDeletion() || pod.getSpec().getNodeName() == null) {
                continue;
            }
            if (!metadata.getLabels().containsKey(ZONE)
                    && !podsWithoutZone.contains(metadata.getUid())) {
                Optional.ofNullable(
                                plane.objects()
                                        .client()
                                        .nodes()
                                        .withName(pod.getSpec().getNodeName())
                                        .get())
                        .map(node -> node.getMetadata().getLabels().get(ZONE))
                        .ifPresentOrElse(
                                zone ->
                                        plane.objects()
                                                .patch(
                                                        pod,
                                                        Map.of(
                                                                "metadata",
                                                                Map.of(
                                                                        "labels",
                                                                        Map.of(ZONE, zone)))),
                                () -> podsWithoutZone.add(metadata.getUid()));
            }
        }
    }

    /** Takes the next step of the rollout, and returns the condition Progressing. */
    private Finding advance(BatonCluster resource, Rollout rollout, List<Pod> pods) {
        Rollout.Step step = rollout.next();
        return switch (step) {
            case Rollout.Step.Done _ -> Finding.no("UpToDate", "No change is in progress.");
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
                        .forEach(pod -> plane.objects().client().resource(pod).delete());
                yield Finding.yes(UPDATING, "Replacing the pod " + name + ".");
            }
            case Rollout.Step.Restart(String node) ->
                    request(
                            resource,
                            step,
                            "Restarting "
                                    + (node == null
                                            ? "the nodes to apply changed parameters"
                                            : node),
                            reason -> new OperationRequest.Restart(reason, false, node, null));
            case Rollout.Step.SwitchOver(String to) ->
                    request(
                            resource,
                            step,
                            "Switching over to " + to + " before the primary's node is removed",
                            reason ->
                                    OperationRequest.Switchover.of(reason, false, to, null, null));
        };
    }

    private Finding request(
            BatonCluster resource,
            Rollout.Step step,
            String action,
            Function<@Nullable String, OperationRequest> request) {
        EtcdOperations operations =
                new EtcdOperations(plane.store(), Names.of(resource).cluster(), plane.clock());
        try {
            if (requests.tryAttempt(List.of(version(resource), step), plane.clock().instant())) {
                Requester by = Declaration.requester(resource, "the resource was changed");
                lastRequest = operations.submit(request.apply(by.reason()), by.author()).id();
            }
            String failure =
                    Optional.ofNullable(lastRequest)
                            .map(operations::get)
                            .filter(
                                    last ->
                                            last.hasEnded()
                                                    && last.result() != OperationResult.SUCCEEDED)
                            .map(
                                    last ->
                                            " The last attempt failed, and will be repeated: "
                                                    + last.detail())
                            .orElse("");
            return Finding.yes(UPDATING, action + "." + failure);
        } catch (RequestFailedException e) {
            return Finding.yes(UPDATING, action + " is not possible now: " + e.getMessage());
        }
    }
}

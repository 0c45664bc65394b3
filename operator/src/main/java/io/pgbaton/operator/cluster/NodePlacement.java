package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.status.PlacementForecast;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.placement.Placement;
import io.pgbaton.operator.placement.Rebalancing;
import io.pgbaton.operator.placement.SharedFate;
import io.pgbaton.operator.status.Finding;
import java.util.List;
import java.util.Optional;

/** Examines where one cluster's PostgreSQL pods run. Used by one thread at a time. */
final class NodePlacement {

    private final ControlPlane controlPlane;
    private final Rebalancing rebalancing;

    NodePlacement(ControlPlane controlPlane) {
        this.controlPlane = controlPlane;
        this.rebalancing = new Rebalancing(controlPlane.hosts()::fits);
    }

    /**
     * Returns why the loss of the primary's host or zone may prevent a failover, and stores that
     * for {@code pgbaton status}.
     */
    Optional<Finding> examine(
            String cluster, Topology topology, List<Pod> pods, ClusterSpec.WhenShort whenShort) {
        Placement placement = controlPlane.hosts().placement().orElse(null);
        if (placement == null) {
            return Optional.of(
                    Finding.unknown(
                            "HostsUnknown",
                            "The operator has not been able to list the Kubernetes nodes yet."));
        }
        SharedFate fate =
                new SharedFate(
                        placement,
                        controlPlane.installation().etcd().size(),
                        topology,
                        Names.podsOf(Names.POSTGRES, pods));
        new PlacementForecast(controlPlane.store(), cluster)
                .update(topology.epoch(), fate.losses(whenShort));
        return fate.condition();
    }

    /**
     * Returns the standby to restart on another host. None is chosen if commits would wait for it.
     */
    Optional<String> misplaced(Topology topology, List<Pod> pods) {
        boolean spare = topology.rules().stream().allMatch(rule -> rule.voters().size() > rule.n());
        return controlPlane
                .hosts()
                .placement()
                .filter(_ -> spare)
                .flatMap(placement ->
                        rebalancing.next(
                                Names.podsOf(Names.POSTGRES, pods),
                                pod -> !pod.getMetadata().getName().equals(topology.primary()),
                                placement,
                                controlPlane.clock().instant()))
                .map(pod -> pod.getMetadata().getName());
    }
}

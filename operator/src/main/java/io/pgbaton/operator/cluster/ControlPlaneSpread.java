package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.operator.placement.Placement;
import io.pgbaton.operator.placement.Rebalancing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Moves the control plane's pods apart again after a drain or a host failure. Used by one thread.
 */
public final class ControlPlaneSpread {

    private static final Logger LOG = Logger.getLogger(ControlPlaneSpread.class);

    private final ControlPlane controlPlane;
    private final Map<String, Rebalancing> byComponent = new LinkedHashMap<>();

    public ControlPlaneSpread(ControlPlane controlPlane) {
        this.controlPlane = controlPlane;
        List.of(Placement.MONITOR, Placement.ETCD, Placement.COORDINATOR)
                .forEach(component ->
                        byComponent.put(component, new Rebalancing(controlPlane.hosts()::fits)));
    }

    /** Evicts at most one pod of each component, as far as its disruption budget allows. */
    public void advance() {
        controlPlane
                .hosts()
                .placement()
                .ifPresent(placement ->
                        byComponent.forEach((component, rebalancing) ->
                                advance(placement, component, rebalancing)));
    }

    private void advance(Placement placement, String component, Rebalancing rebalancing) {
        Optional<Pod> next =
                rebalancing.next(
                        placement.pods(component),
                        _ -> true,
                        placement,
                        controlPlane.clock().instant());
        if (next.isPresent() && controlPlane.objects().evict(next.get())) {
            LOG.infof(
                    "evicted a pod that shares its host or zone pod=%s host=%s",
                    next.get().getMetadata().getName(), next.get().getSpec().getNodeName());
        }
    }
}

package io.pgbaton.operator.placement;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.pgbaton.operator.objects.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The hosts, and the control plane's pods, at one moment.
 *
 * @param hosts the hosts by name
 */
public record Placement(Map<String, Host> hosts, List<Pod> controlPlane) {

    public static final String ETCD = "etcd";
    public static final String MONITOR = "health-monitor";
    public static final String COORDINATOR = "failover-coordinator";

    /** Returns the control plane's pods of one component. */
    public List<Pod> pods(String component) {
        return Names.podsOf(component, controlPlane);
    }

    /** Returns the zone of a pod, or empty if it has no host or its host has no zone. */
    public Optional<String> zone(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getNodeName()).map(hosts::get).flatMap(Host::zone);
    }

    static boolean serves(Pod pod) {
        return Readiness.isPodReady(pod) && !pod.isMarkedForDeletion();
    }
}

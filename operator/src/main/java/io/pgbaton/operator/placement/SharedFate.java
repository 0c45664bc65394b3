package io.pgbaton.operator.placement;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.readiness.Survivors;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.status.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what the cluster would lack if the primary's host, or any zone, failed.
 *
 * @param nodes the cluster's PostgreSQL pods
 */
public record SharedFate(Placement placement, int etcdMembers, Topology topology, List<Pod> nodes) {

    /** Returns the condition FailoverPossible, if the primary's host or zone would prevent that. */
    public Optional<Finding> condition() {
        return primary()
                .flatMap(primary -> {
                    String host = primary.getSpec().getNodeName();
                    return condition(Finding.SHARED_HOST, host, withoutHost(host))
                            .or(() ->
                                    placement
                                            .zone(primary)
                                            .filter(zones(primary)::contains)
                                            .flatMap(zone ->
                                                    condition(
                                                            Finding.SHARED_ZONE,
                                                            zone,
                                                            withoutZone(zone))));
                });
    }

    /** Returns the losses of the primary's host, or of a zone, that would do harm. */
    public List<FailureForecast.Loss> losses(ClusterSpec.WhenShort whenShort) {
        return primary().stream()
                .flatMap(primary -> {
                    String host = primary.getSpec().getNodeName();
                    return Stream.concat(
                            Stream.of(withoutHost(host).effect("the host " + host, whenShort))
                                    .filter(FailureForecast.Loss::noSuccessor),
                            zones(primary).stream()
                                    .map(zone ->
                                            withoutZone(zone)
                                                    .effect("the zone " + zone, whenShort)));
                })
                .filter(FailureForecast.Loss::harm)
                .toList();
    }

    private Optional<Finding> condition(String reason, String name, Survivors survivors) {
        return survivors
                .failoverObstacle()
                .map(why ->
                        Finding.no(
                                reason,
                                "If the %s %s fails, no standby replaces %s, because %s (docs/install/kubernetes.md#hosts-and-zones)."
                                        .formatted(
                                                survivors.kind(), name, topology.primary(), why)));
    }

    private Optional<Pod> primary() {
        return scheduled()
                .filter(pod -> pod.getMetadata().getName().equals(topology.primary()))
                .findAny();
    }

    /** Returns the zones in which the cluster could run; none if it is confined to one. */
    private List<String> zones(Pod primary) {
        List<String> zones =
                placement.hosts().values().stream()
                        .filter(host -> host.suits(primary))
                        .flatMap(host -> host.zone().stream())
                        .distinct()
                        .sorted()
                        .toList();
        return zones.size() < 2 ? List.of() : zones;
    }

    private Survivors withoutHost(String host) {
        return survivors("host", pod -> !host.equals(pod.getSpec().getNodeName()));
    }

    private Survivors withoutZone(String zone) {
        return survivors("zone", pod -> !placement.zone(pod).equals(Optional.of(zone)));
    }

    private Survivors survivors(String kind, Predicate<Pod> outside) {
        long monitors =
                serving(Placement.MONITOR, outside).stream()
                        .map(pod -> pod.getMetadata().getLabels().get("pgbaton.io/vantage"))
                        .distinct()
                        .count();
        return new Survivors(
                kind,
                topology,
                scheduled()
                        .filter(outside)
                        .map(pod -> pod.getMetadata().getName())
                        .collect(Collectors.toSet()),
                new Survivors.Count((int) monitors, Installation.VANTAGES.size()),
                new Survivors.Count(serving(Placement.ETCD, outside).size(), etcdMembers),
                serving(Placement.COORDINATOR, outside).size());
    }

    private Stream<Pod> scheduled() {
        return nodes.stream().filter(pod -> pod.getSpec().getNodeName() != null);
    }

    private List<Pod> serving(String component, Predicate<Pod> outside) {
        return placement.pods(component).stream()
                .filter(Placement::serves)
                .filter(outside)
                .toList();
    }
}

package io.pgbaton.operator.placement;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.status.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds what a failover would lack if the primary's host or zone failed.
 *
 * @param nodes the cluster's PostgreSQL pods
 */
public record SharedFate(Placement placement, int etcdMembers, Topology topology, List<Pod> nodes) {

    /** With fewer zones, one of them always has a majority of etcd. */
    private static final int ENOUGH_ZONES = 3;

    /**
     * A host or zone whose loss would not be failed over.
     *
     * @param kind {@code host} or {@code zone}
     * @param remaining what is too little on the other hosts or in the other zones
     */
    public record Weakness(
            String reason, String kind, String name, String primary, String remaining) {

        /** Returns the condition FailoverPossible. */
        public Finding condition() {
            return Finding.no(
                    reason,
                    "If the %1$s %2$s fails, no standby replaces %3$s, because the other %1$ss have %4$s (docs/install/kubernetes.md#hosts-and-zones)."
                            .formatted(kind, name, primary, remaining));
        }

        public FailureForecast.Loss loss() {
            return FailureForecast.Loss.withoutSuccessor(
                    "the " + kind + " " + name,
                    true,
                    "the other %ss have %s".formatted(kind, remaining));
        }
    }

    /** Returns the primary's host or zone, if its loss would not be failed over. */
    public Optional<Weakness> find() {
        return nodes.stream()
                .filter(pod -> pod.getMetadata().getName().equals(topology.primary()))
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .findAny()
                .flatMap(primary -> ofHost(primary).or(() -> ofZone(primary)));
    }

    private Optional<Weakness> ofHost(Pod primary) {
        String host = primary.getSpec().getNodeName();
        return weakness(
                Finding.SHARED_HOST,
                "host",
                host,
                pod -> !host.equals(pod.getSpec().getNodeName()));
    }

    private Optional<Weakness> ofZone(Pod primary) {
        long zones =
                placement.hosts().values().stream()
                        .filter(host -> host.suits(primary))
                        .flatMap(host -> host.zone().stream())
                        .distinct()
                        .count();
        return placement
                .zone(primary)
                .filter(_ -> zones >= ENOUGH_ZONES)
                .flatMap(
                        zone ->
                                weakness(
                                        Finding.SHARED_ZONE,
                                        "zone",
                                        zone,
                                        pod -> !placement.zone(pod).equals(Optional.of(zone))));
    }

    private Optional<Weakness> weakness(
            String reason, String kind, String name, Predicate<Pod> outside) {
        List<String> lacking = new ArrayList<>();
        List<String> standbys =
                nodes.stream()
                        .filter(pod -> pod.getSpec().getNodeName() != null)
                        .filter(outside)
                        .map(pod -> pod.getMetadata().getName())
                        .toList();
        topology.rules().stream()
                .filter(rule -> !rule.enoughRevoked(standbys))
                .findFirst()
                .ifPresent(rule -> lacking.add(standbys(rule, standbys)));
        long monitors =
                survivors(Placement.MONITOR, outside).stream()
                        .map(pod -> pod.getMetadata().getLabels().get("pgbaton.io/vantage"))
                        .distinct()
                        .count();
        if (monitors <= Installation.VANTAGES.size() / 2) {
            lacking.add(monitors + " of " + Installation.VANTAGES.size() + " health-monitors");
        }
        int members = survivors(Placement.ETCD, outside).size();
        if (members <= etcdMembers / 2) {
            lacking.add(members + " of " + etcdMembers + " etcd members");
        }
        if (survivors(Placement.COORDINATOR, outside).isEmpty()) {
            lacking.add("no failover-coordinator");
        }
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Weakness(
                                reason,
                                kind,
                                name,
                                topology.primary(),
                                String.join(", ", lacking)));
    }

    private static String standbys(QuorumRule rule, List<String> survivors) {
        return "%d of the %d standbys that a failover needs"
                .formatted(
                        rule.voters().stream().filter(survivors::contains).count(),
                        rule.revocationsNeeded());
    }

    private List<Pod> survivors(String component, Predicate<Pod> outside) {
        return placement.pods(component).stream()
                .filter(Placement::serves)
                .filter(outside)
                .toList();
    }
}

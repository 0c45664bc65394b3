package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds vantages that report nothing, and running nodes that some vantage cannot query. If the
 * primary died, those vantages could not confirm the failure.
 */
final class BlindSpots {

    private BlindSpots() {}

    static List<Finding> of(
            ClusterSpec spec, String primary, Evidence evidence, ComponentStatus components) {
        Set<String> reporting = reportingVantages(spec, evidence);
        List<Finding> found = new ArrayList<>();
        boolean few = reporting.size() < spec.failover().majority();
        for (String vantage : spec.failover().vantages()) {
            if (components.overloaded().contains(vantage)) {
                found.add(overloaded(spec, vantage, reporting, components));
            } else if (!reporting.contains(vantage)) {
                found.add(
                        new Finding(
                                Kind.MONITOR_MISSING,
                                vantage,
                                few,
                                missing(vantage, few, components)));
            }
        }
        for (ClusterSpec.Node node : spec.nodes()) {
            notSeen(spec, node.name(), primary, evidence.of(node.name()), reporting)
                    .ifPresent(found::add);
        }
        return found;
    }

    private static Set<String> reportingVantages(ClusterSpec spec, Evidence evidence) {
        Set<String> reporting = new TreeSet<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            evidence.of(node.name())
                    .forEach((vantage, observation) -> {
                        if (observation.fresh()) {
                            reporting.add(vantage);
                        }
                    });
        }
        return reporting;
    }

    private static Finding overloaded(
            ClusterSpec spec, String vantage, Set<String> reporting, ComponentStatus components) {
        long fit =
                reporting.stream()
                        .filter(other -> !components.overloaded().contains(other))
                        .count();
        boolean few = fit < spec.failover().majority();
        return new Finding(
                Kind.MONITOR_OVERLOADED,
                vantage,
                few,
                "the health-monitor of vantage %s is overloaded, and does not report timeouts; give it more CPU%s"
                        .formatted(
                                vantage,
                                few ? "; until then, a silent primary is not replaced" : ""));
    }

    private static String missing(String vantage, boolean few, ComponentStatus components) {
        String address = components.monitors().get(vantage);
        String why =
                address == null
                        ? "no health-monitor is running at vantage %s; start one there"
                                .formatted(vantage)
                        : "the health-monitor of vantage %s does not respond at %s; check its log, its CPU load, and the network between it and the coordinators"
                                .formatted(vantage, address);
        return few ? why + "; until then, no failover can start" : why;
    }

    private static Optional<Finding> notSeen(
            ClusterSpec spec,
            String node,
            String primary,
            Map<String, AgedObservation> observations,
            Set<String> reporting) {
        Map<String, AgedObservation> blind = new TreeMap<>();
        boolean alive = false;
        for (String vantage : reporting) {
            AgedObservation observation = observations.get(vantage);
            if (observation == null || !observation.fresh()) {
                continue;
            }
            alive |= observation.alive();
            if (!observation.answered()) {
                blind.put(vantage, observation);
            }
        }
        if (!alive || blind.isEmpty()) {
            return Optional.empty();
        }
        int seeing = reporting.size() - blind.size();
        boolean critical = node.equals(primary) && seeing < spec.failover().majority();
        return Optional.of(
                new Finding(
                        Kind.NODE_NOT_SEEN,
                        node,
                        critical,
                        "as seen from vantage %s, %s %s; check the network between them, and the role %s"
                                .formatted(
                                        String.join(", ", blind.keySet()),
                                        node,
                                        Condition.describeUnreadable(blind.values()),
                                        Objects.requireNonNull(spec.credentials().monitor())
                                                .user())));
    }
}

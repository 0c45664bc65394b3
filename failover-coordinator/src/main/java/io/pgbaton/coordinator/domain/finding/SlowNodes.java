package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import java.time.Duration;
import java.util.List;

/** Finds nodes that answer the health-monitors' probes, but late. */
final class SlowNodes {

    private SlowNodes() {}

    static List<Finding> of(ClusterSpec spec, Evidence evidence) {
        return spec.nodes().stream()
                .map(ClusterSpec.Node::name)
                .filter(node -> isSlow(spec, evidence, node))
                .map(node ->
                        Finding.warning(
                                Kind.NODE_SLOW,
                                node,
                                "%s is slow: it takes more than %d ms to answer a health-monitor; check its CPU and disk load, and the network"
                                        .formatted(node, AgedObservation.SLOW_LATENCY.toMillis())))
                .toList();
    }

    /**
     * Returns whether a vantage's latest report of the node is a slow answer. That report need not
     * be fresh, because the vantage waits up to {@code silence} for the next answer.
     */
    static boolean isSlow(ClusterSpec spec, Evidence evidence, String node) {
        Duration recent = spec.failover().silence().plus(AgedObservation.MAX_AGE);
        return spec.failover().vantages().stream()
                .map(evidence.of(node)::get)
                .anyMatch(observation ->
                        observation != null
                                && observation.answeredAfter(AgedObservation.SLOW_LATENCY)
                                && observation.age().compareTo(recent) <= 0);
    }
}

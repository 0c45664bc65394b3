package io.pgbaton.monitor;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import java.time.Duration;

/** Records the health-monitor's metrics. */
final class MonitorMetrics {

    private final MeterRegistry registry;

    MonitorMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * Records a probe in {@code pgbaton_probe_seconds}, which counts and times probes by cluster,
     * node and outcome.
     */
    void recordProbe(NodeObserved seen) {
        Timer.builder("pgbaton.probe")
                .description("Duration of node probes")
                .tags(node(seen.cluster(), seen.node()).and("outcome", seen.outcome().name()))
                .register(registry)
                .record(Duration.ofNanos((long) (seen.latencyMillis() * 1_000_000)));
    }

    /**
     * Counts a pool check in {@code pgbaton_pool_looks_total}, by cluster, pool and whether the
     * pool responded.
     */
    void poolChecked(PoolObserved seen) {
        Tags tags = Tags.of("cluster", seen.cluster(), "pool", seen.pool());
        registry.counter(
                        "pgbaton.pool.looks",
                        tags.and("reachable", Boolean.toString(seen.reachable())))
                .increment();
    }

    /**
     * Records a heartbeat in {@code pgbaton_heartbeat_commit_seconds}, by cluster, node and result.
     * The result is {@code committed}, an SQLSTATE, or the kind of failure.
     */
    void recordHeartbeat(String cluster, String node, String result, long nanos) {
        Timer.builder("pgbaton.heartbeat.commit")
                .description(
                        "Duration of heartbeat commits, including the wait for synchronous standbys")
                .tags(node(cluster, node).and("result", result))
                .register(registry)
                .record(Duration.ofNanos(nanos));
    }

    /** Removes the metrics of a cluster that is no longer declared. */
    void removeCluster(String cluster) {
        Search.in(registry).tag("cluster", cluster).meters().forEach(registry::remove);
    }

    private static Tags node(String cluster, String node) {
        return Tags.of("cluster", cluster, "node", node);
    }
}

package io.pgbaton.pools.adapter.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import io.pgbaton.pools.reconcile.PoolIdentity;
import io.pgbaton.pools.reconcile.PoolMeter;
import java.time.Duration;

/** Records one pool's metrics in Micrometer. */
public final class MeasuredPool implements PoolMeter {

    private final Timer turns;
    private final Timer pauses;
    private final Counter failures;
    private final Counter drifts;

    public MeasuredPool(MeterRegistry registry, PoolIdentity identity) {
        Tags tags = Tags.of("cluster", identity.cluster(), "pool", identity.pool());
        turns =
                Timer.builder("pgbaton.pool.turn")
                        .description(
                                "Time from a new topology until clients are routed to the new primary")
                        .tags(tags)
                        .publishPercentiles(0.5, 0.99)
                        .register(registry);
        pauses =
                Timer.builder("pgbaton.pool.pause")
                        .description(
                                "Time from a suspected primary failure until all databases of the pool are paused")
                        .tags(tags)
                        .publishPercentiles(0.5, 0.99)
                        .register(registry);
        failures =
                Counter.builder("pgbaton.pool.failures")
                        .description("Failed attempts to bring the pool to its declared state")
                        .tags(tags)
                        .register(registry);
        drifts =
                Counter.builder("pgbaton.pool.drifts")
                        .description("Checks that found the pool different from its declared state")
                        .tags(tags)
                        .register(registry);
    }

    /** Removes the metrics of all pools of a cluster that is no longer declared. */
    public static void removeCluster(MeterRegistry registry, String cluster) {
        Search.in(registry).tag("cluster", cluster).meters().forEach(registry::remove);
    }

    @Override
    public void recordApplied(Duration took) {
        turns.record(took);
    }

    @Override
    public void recordPaused(Duration took) {
        pauses.record(took);
    }

    @Override
    public void recordFailure() {
        failures.increment();
    }

    @Override
    public void recordDrift() {
        drifts.increment();
    }
}

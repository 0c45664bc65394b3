package io.pgbaton.coordinator.adapter;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import io.pgbaton.events.Event;
import io.pgbaton.events.RecoveryCompleted;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Records the durations of the failovers and switchovers that this coordinator has completed. */
public final class RecoveryMetrics {

    private static final String PHASE = "pgbaton.last.recovery.phase.seconds";
    private static final String ENDED = "pgbaton.last.recovery.timestamp.seconds";

    private final MeterRegistry registry;

    public RecoveryMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Exports a cluster's counts as zero, because Prometheus sees no increase in a new series. */
    public void addCluster(String cluster) {
        List.of("failover", "switchover").forEach(kind -> timer(cluster, kind));
    }

    /** Removes the metrics of a cluster that is no longer declared. */
    public void removeCluster(String cluster) {
        Search.in(registry).tag("cluster", cluster).meters().forEach(registry::remove);
    }

    /** Records a completed recovery in the background, and ignores all other events. */
    public void observe(Event event) {
        if (event instanceof RecoveryCompleted completed) {
            Thread.startVirtualThread(() -> record(completed));
        }
    }

    synchronized void record(RecoveryCompleted completed) {
        String cluster = completed.cluster();
        String kind = completed.kind().toLowerCase(Locale.ROOT);
        long millis = completed.stepMillis().values().stream().mapToLong(Long::longValue).sum();
        timer(cluster, kind).record(Duration.ofMillis(millis));
        for (String name : List.of(PHASE, ENDED)) {
            registry.find(name).tag("cluster", cluster).meters().forEach(registry::remove);
        }
        Tags tags = Tags.of("cluster", cluster, "kind", kind);
        completed.stepMillis().forEach((step, took) -> set(PHASE, tags.and("phase", step), took));
        set(ENDED, tags, completed.at().toEpochMilli());
    }

    private Timer timer(String cluster, String kind) {
        return Timer.builder("pgbaton.recovery")
                .description("Duration of failovers and switchovers, from the decision to the seal")
                .tags("cluster", cluster, "kind", kind)
                .register(registry);
    }

    private void set(String name, Tags tags, long millis) {
        Gauge.builder(name, () -> millis / 1000.0).tags(tags).register(registry);
    }
}

package io.pgbaton.monitor;

import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.IdentifyingDialer;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.events.Event;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.monitor.adapter.Clock;
import io.pgbaton.monitor.adapter.postgres.Background;
import io.pgbaton.monitor.domain.Cadence;
import io.pgbaton.monitor.domain.SignificantChange;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies that all watches share: the settings, dialer and clock for probing, and the
 * destinations of the results.
 */
record WatchContext(
        WatchSettings settings,
        NodeDialer dialer,
        Clock clock,
        Background background,
        Observations observations,
        ExternalServices.Publisher publisher,
        MonitorMetrics metrics) {

    /** Returns this context with a dialer that accepts identified servers only. */
    WatchContext withIdentityCheck(Supplier<@Nullable KnownServers> servers) {
        return new WatchContext(
                settings,
                new UnidentifiedBackoff(
                        new IdentifyingDialer(dialer, servers),
                        servers,
                        node -> isPrimary(servers.get(), node),
                        clock::nanos),
                clock,
                background,
                observations,
                publisher,
                metrics);
    }

    private static boolean isPrimary(@Nullable KnownServers known, String node) {
        return known != null && known.topology().primary().equals(node);
    }

    /** Publishes the result of a probe, and records it in the metrics. */
    void report(NodeObserved seen, Duration decisive) {
        publish(seen, decisive);
        metrics.recordProbe(seen);
    }

    /**
     * @param decisive how long each failed probe is sent at once, because it may decide a failover
     */
    void publish(NodeObserved seen, Duration decisive) {
        NodeObserved before = observations.put(seen);
        boolean significant =
                SignificantChange.between(before, seen)
                        || SignificantChange.isEarlyFailure(seen, decisive);
        if (significant) {
            observations.demand().recordDisturbance(seen.cluster(), clock.nanos());
            publisher.publish(seen);
            observations.newsSignal().signal(seen.cluster());
        } else {
            publishUnchanged(seen, "node " + seen.node());
        }
    }

    void report(PoolObserved seen) {
        PoolObserved before = observations.put(seen);
        if (SignificantChange.between(before, seen)) {
            observations.demand().recordDisturbance(seen.cluster(), clock.nanos());
            publisher.publish(seen);
            observations.newsSignal().signal(seen.cluster());
        } else {
            publishUnchanged(seen, "pool " + seen.pool());
        }
        metrics.poolChecked(seen);
    }

    /**
     * Returns when a check other than a probe runs again after a timeout. It then needs a new
     * login, which an overloaded monitor postpones.
     */
    long nextAfterTimeout(Cadence cadence) {
        long pause = clock.overloaded() ? WatchSettings.OVERLOAD_PAUSE.toNanos() : 0;
        return cadence.nextTick(clock.nanos() + pause);
    }

    /** Returns whether a cluster's standbys and pools may be checked less often. */
    boolean isIdle(String cluster) {
        return observations.demand().isIdle(cluster, clock.nanos());
    }

    private void publishUnchanged(Event seen, String name) {
        if (observations.demand().claimPublication(seen.cluster(), name, clock.nanos())) {
            publisher.publishDeferred(seen);
        }
    }
}
